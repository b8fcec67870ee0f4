# Нәтижеге кім қол қойды, ал оның бетінде — кім қол қоюға тиіс.

commission-must-sign = Нәтижеге { $members } мүшенің кемінде { $must } мүшесі қол қоюға тиіс. { $signed-any ->
        [yes] Әзірге { $signed } мүше қол қойды
       *[no] Әзірге ешкім қол қойған жоқ
    }.
commission-compare = Нәтижеге кез келген адам кілт жаза алады. Олардың таңбаларын комиссия дауыс беруге дейін жариялағандармен салыстырыңыз немесе saylau verify бағдарламасына тапсырыңыз: кілттерді --commission арқылы беріңіз.
commission-majority = Комиссия шешімі оның мүшелері жалпы санының көпшілік даусымен қабылданады [Сайлау туралы заң, 20-бап].
column-role = Лауазымы
commission-no-key = өз қолымен қол қояды

role-chairperson = төраға
role-deputy = төрағаның орынбасары
role-secretary = хатшы
role-member = комиссия мүшесі

signatures-of = Қолтаңбалар, { $commission }
signatures-claimed = { $members } мүшенің { $signed } мүшесі қол қойды; { $must } қолтаңба қажет. Бұл кілттер нәтиженің өзінен алынған, ал оған кілтті кез келген адам жаза алады: таңбаларды комиссия жариялағандармен салыстырыңыз немесе оның кілттерін --commission арқылы беріңіз.
signatures-enough = Сіз атаған комиссияның { $members } мүшесінің { $signed } мүшесі қол қойды; { $must } қолтаңба қажет. Жеткілікті.
signatures-short = Сіз атаған комиссияның { $members } мүшесінің { $signed } мүшесі қол қойды; { $must } қолтаңба қажет. ЖЕТКІЛІКСІЗ.
signatures-no-commission = Нәтижеде комиссия аталмаған, сондықтан ешбір қолтаңба есепке алынбайды.
signatures-signed = қол қойды
signatures-not-signed = қол қойған жоқ
signatures-foreign = кілт комиссия мүшесінікі емес, { $key }: есепке алынбайды
signatures-repeated = сол мүшенің тағы бір қолтаңбасы ({ $name }): есепке алынбайды
signatures-dissent = ерекше пікір, { $name }
signatures-foreign-dissent = пікірге комиссия мүшесінікі емес кілтпен қол қойылған, { $key }: есепке алынбайды
signatures-wrong = ЕСЕПКЕ АЛЫНБАЙДЫ: болуы керек { $expected }, тұрғаны { $found }
signatures-written = { $name }, { $role }, қол қойды:
signatures-dissent-written = { $name }, { $role }, ерекше пікірге қол қойды:
signatures-to-sign = Қол қойылатыны:
signatures-aloud = дауыстап оқу үшін:
signatures-ask = Қол қоясыз ба? «иә» деп жазыңыз:
commission-by-hand = Комиссия қағаз хаттамаға өз қолымен қол қояды. Қолдарды сол жерден тексеріңіз: { $members } мүшеден кемінде { $must } мүшенің қолы керек.
