using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Judges a journal message by its words, for lines that the catalog may not know.</summary>
internal static partial class LogWords
{
    public static bool IsSuspicious(string message) => WarningWord().IsMatch(message);

    public static bool IsRoutine(string message) => Routine().IsMatch(message);

    /// <summary>The words of a warning. <see cref="LogScan"/> has those of an error.</summary>
    [GeneratedRegex(
        @"\b(?:warn|crit|error|fail|denied|abort|reject|refus|invalid|unexpected|unknown|bad|corrupt|mismatch|conflict|duplicate"
            + @"|timeout|timed out|hang|hung|stuck|stall|blocked|slow|retry|retries|reset|throttl|kill|panic|fault|bug\b|trap"
            + @"|drop|lost|missing|disconnect|unreachable|unavailable|offline|disabl|degraded|is down|link down"
            + @"|full\b(?! duplex)|overflow|exceed|exhaust|out of|too (?:many|long|large|big|old|low|high)|not |no (?:\w+ )?(?:free|route|re))",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex WarningWord();

    /// <summary>What a start or stop of a guest logs, and the details of a kernel trace.</summary>
    [GeneratedRegex(
        @"port \d+\((?:tap|veth|fw)\w+\) entered|renamed from|mount(?:ed|ing) filesystem|link becomes ready|^ ?zd\d+: p"
            + @"|detected capacity change|terminating on signal 15 from pid \d+ \((?:/usr/sbin/qmeventd|task UPID)|Link is Up"
            + @"|^ +\S+(?: \S+)?\+0x|^(?:R\w{1,2}|CS|FS|CR2|Code|Call Trace|task|Modules linked in):|</?(?:TASK|IRQ)>|Not tainted|Tainted:"
            + @"|hung_task_timeout_secs|^(?:Start|Stopp|Finish)(?:ed|ing) |^Reached target "
    )]
    private static partial Regex Routine();
}
