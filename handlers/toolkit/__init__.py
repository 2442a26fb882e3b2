"""What all features are built from: routes, screens, forms and dates. It knows no feature."""
