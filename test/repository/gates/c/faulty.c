int first(int unused){ int *none = 0; return *none; }
