"""The screens and letters that show a result: counted, drawn by lot, provisional or written up."""
