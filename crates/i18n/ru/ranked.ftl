# Ranked ballots: their rules, their questions and their rounds.

rule-instant-runoff = мгновенный второй тур
rule-stv-scotland = единый передаваемый голос по шотландскому методу, { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}
rule-stv-portland = единый передаваемый голос по портлендскому методу, { $seats } { $seats-plural ->
    [one] мандат
    [few] мандата
   *[many] мандатов
}
rule-ranked-batch = те, кто не может догнать остальных, выбывают вместе
rule-ranked-until-two = подсчёт идёт, пока не останутся двое
rule-ranked-lot = при равенстве решает жребий
rule-ranked-earlier-rounds = при равенстве решают прежние раунды, а затем жребий
rule-ranked-overvote-ends = несколько отметок на одном месте обрывают бюллетень
rule-ranked-overvote-ignored = место с несколькими отметками пропускается
rule-ranked-skipped = { $ranks-any ->
    [no] пустое место обрывает бюллетень
   *[yes] пропускается не более { $ranks } { $ranks-plural ->
        [one] пустого места
       *[other] пустых мест
    } подряд
}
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
ranked-in-round = { $option } получает мандат в раунде { $round }.
ranked-led = { $options } { $options-plural ->
    [one] лидирует
   *[other] лидируют
} по первым предпочтениям ({ $votes }).
ranked-elected = { $list } { $list-plural ->
    [one] получает мандат
   *[other] получают мандаты
}.
ranked-elected-without-quota = { $list } { $list-plural ->
    [one] получает мандат
   *[other] получают мандаты
}, не набрав квоты.
ranked-eliminated = { $list } { $list-plural ->
    [one] выбывает
   *[other] выбывают
}.
ranked-surplus = { $option } передаёт излишек ({ $votes }).
ranked-transfers = Передано: { $list }.
ranked-nobody = никому
ranked-mark-refusal = мандат остаётся свободным с раунда { $round }
ranked-mark-elected = мандат в раунде { $round }, { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
ranked-mark-eliminated = выбывает в раунде { $round }, { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
}
ranked-mark-last = { $votes } { $votes-plural ->
    [one] голос
    [few] голоса
   *[many] голосов
} в последнем раунде
ranked-legend = Числа и тёмные полосы – первые предпочтения, светлая часть – переданные голоса. Линия – квота последнего раунда ({ $quota }).
ranked-no-margin = Запас победы не указан: разрыв в последнем раунде не говорит, сколько бюллетеней изменили бы исход.
ranked-active = Действующие голоса
ranked-quota = Квота
ranked-inactive-exhausted = Выбыли: нет других предпочтений
ranked-inactive-overvote = Выбыли: несколько отметок на одном месте
ranked-inactive-repeated = Выбыли: повтор имени
ranked-inactive-skipped = Выбыли: пропущенные места
ranked-inactive-rounding = Потеряно при округлении
