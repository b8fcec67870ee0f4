# `saylau init` пен `saylau tally` файлдар туралы не айтады.

init-written = { $file } жазылды.
init-fill-in = Алдымен кестелерді толтырыңыз: { $files }
init-open = Әлі көрсетілмеген; онсыз ештеңе анықталмайды:
init-check = Болжамдар, тексеріңіз:
init-open-date = дауыс беру күні (date)
init-open-rule = қорытынды шығаратын ереже: --rule немесе [contest.rule]
init-open-seats = қанша мандат бар: --seats немесе [contest.rule] ішіндегі seats
init-then = Содан кейін: { $command }
tally-read = { $file }: { $rows } жол есепке алынды{ $aside-any ->
    [no] {""}
   *[yes] , { $aside } жол алынбады
}
tally-aside = { $message } Жол есепке алынбады: оны түзетіп, команданы қайта орындаңыз.
tally-more = тағы { $more }
tally-blank = Белгі қойылмаған бюллетеньдер
tally-overvoted = Артық белгі қойылған бюллетеньдер
tally-equal = { $first } және { $second }: дауыстары тең
tally-stations = { $stations } учаске
