await Promise.reject(new URIError("fails later"));
