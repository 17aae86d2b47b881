about: A simple status question.
provider: built-in
prompt: is vm 104 running?
must_say: [yes|is running, running]
