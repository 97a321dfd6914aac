console.log("evaluated once");
throw new RangeError("fails");
