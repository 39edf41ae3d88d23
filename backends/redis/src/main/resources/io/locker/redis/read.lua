assertWritable()
return {now(), record(delta)}
