"""The Typst renderer of PDFs and pictures, with its templates, fonts and letterhead."""
