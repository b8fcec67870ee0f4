# Ranked ballots: their rules, their questions and their rounds.

rule-instant-runoff = мгновенный второй тур
rule-stv-scotland = единый передаваемый голос по шотландскому методу, мандатов: { $seats }
rule-stv-portland = единый передаваемый голос по портлендскому методу, мандатов: { $seats }
rule-ranked-batch = те, кто не может догнать остальных, выбывают вместе
rule-ranked-until-two = подсчёт идёт, пока не останутся двое
rule-ranked-lot = при равенстве решает жребий
rule-ranked-earlier-rounds = при равенстве решают прежние раунды, а затем жребий
rule-ranked-overvote-ends = несколько отметок на одном месте обрывают бюллетень
rule-ranked-overvote-ignored = место с несколькими отметками пропускается
rule-ranked-skipped = допустимо пустых мест подряд: { $ranks }
rule-ranked-skipped-any = пустые места пропускаются
rule-ranked-repeated-ends = повтор имени обрывает бюллетень

question-elimination = кто выбывает ({ $choose } из: { $among })
question-surplus = чей излишек передаётся первым ({ $choose } из: { $among })
refusal-figure-preferences = Чтобы учесть все предпочтения, укажите правило instant-runoff или stv и файлы ранжированных бюллетеней. Если по другому правилу решают первые предпочтения, укажите у голосования ranks = "first".

ranked-first = первые предпочтения
ranked-first-preferences = Первые предпочтения
ranked-first-only = Это первые предпочтения; кто избран, решают раунды.
ranked-rounds = Раунды
ranked-round = Раунд { $round }
ranked-in-round = { $option } в раунде { $round }
ranked-led = Больше всего первых предпочтений: { $options } ({ $votes }).
ranked-elected = Мандат получает: { $list }.
ranked-elected-without-quota = Мандат без квоты получает: { $list }.
ranked-eliminated = Выбывает: { $list }.
ranked-surplus = Излишек кандидата { $option }: { $votes }.
ranked-transfers = Передано: { $list }.
ranked-nobody = никому
ranked-mark-elected = мандат в раунде { $round }
ranked-mark-eliminated = выбывает в раунде { $round }
ranked-legend = Первые предпочтения показаны тёмным, переданные голоса — светлым. Линия — квота последнего раунда: { $quota }. Числа взяты из раунда, в котором кандидат избран или выбыл, иначе из последнего; доли — от действующих голосов этого раунда.
ranked-no-margin = Запас победы не указан: разрыв в последнем раунде не говорит, сколько бюллетеней изменили бы исход.
ranked-active = Действующие голоса
ranked-quota = Квота
ranked-inactive-exhausted = Выбыли: нет других предпочтений
ranked-inactive-overvote = Выбыли: несколько отметок на одном месте
ranked-inactive-repeated = Выбыли: повтор имени
ranked-inactive-skipped = Выбыли: пропущенные места
ranked-inactive-rounding = Потеряно при округлении
