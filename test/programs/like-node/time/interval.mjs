let count = 0;
setInterval(
  function (step) {
    count += step;
    console.log(count, this.hasRef(), this.constructor.name);
    if (count === 6) clearTimeout(this);
  },
  3,
  2,
);
