console.log(typeof module, typeof exports, this);
