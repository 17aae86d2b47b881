using System.Text.RegularExpressions;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A request to pause, resume or delete schedules, such as "pause the nightly snapshot of web". Every word must
/// narrow the selection or be a filler.
/// </summary>
internal sealed partial class ScheduleCommand
{
    private const int MaxSchedules = 20;
    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>The words for an action, and the parts of its tools' names.</summary>
    private static readonly (string[] Words, string[] Tools)[] Actions =
    [
        (["snapshot", "snapshots", "snapshotting"], ["snapshot"]),
        (["backup", "backups", "back", "backing"], ["backup_guest"]),
        (["restart", "restarts", "restarting"], ["restart", "reboot"]),
        (["update", "updates", "updating", "upgrade", "upgrades", "upgrading"], ["update", "upgrade"]),
        (["shut", "shutting"], ["shutdown"]),
        (["start", "starts", "starting"], ["start_vm", "start_container"]),
        (["drill", "drills", "test", "tests"], ["test_restore"]),
    ];

    private readonly List<Func<ScheduleSummary, bool>> _filters = [];
    private readonly string _tool;
    private readonly Mention? _target;
    private bool _selectsAll;

    private ScheduleCommand(string tool, Mention? target)
    {
        _tool = tool;
        _target = target;
    }

    /// <summary>Returns null if the message is about something else.</summary>
    /// <param name="message">The message.</param>
    /// <param name="previous">What "its" refers to.</param>
    public static ScheduleCommand? Parse(Utterance message, Mention? previous)
    {
        var text = string.Join(' ', message.Masked.Words.Where(word => word.Length > 0));
        var names = message.NamedResources.Where(m => m.Guest is not null || m.Node is not null).ToList();
        var target = names.FirstOrDefault() ?? (Pronoun.IsMatch(text) ? previous : null);
        if (names.Count > 1 || target is { Or.Count: > 0 } || (target is null && Pronoun.IsMatch(text)))
        {
            return null;
        }

        // A storage or tag can have the name of an action, such as "backup".
        text = string.Join(' ', message.Tokenized.MaskNames(names).Words.Where(word => word.Length > 0));
        var request = ChangeRequest.Match(text);
        var (verb, rest) = (request.Groups["verb"].Value, request.Groups["rest"].Value);
        var tool = verb switch
        {
            "" => null,
            "pause" or "suspend" or "disable" or "stop" or "turn off" => "pause_schedule",
            "resume" or "unpause" or "enable" or "re-enable" or "reenable" or "turn on" => "resume_schedule",
            _ => "delete_schedule",
        };
        // "Delete the nightly snapshot" can mean a snapshot, and "stop web every night" asks for a schedule.
        var isAboutSchedule =
            ScheduleNoun.IsMatch(rest)
            || (verb is not ("delete" or "remove") && RecurringAction.IsMatch(rest))
            || (verb is "pause" or "resume" && rest.Split(' ').Any(word => word is "snapshots" or "backups"));
        var isQuestion = message.Tokenized.HasQuestionMark && !request.Groups["courtesy"].Success;
        if (tool is null || !isAboutSchedule || isQuestion || SingleDay.IsMatch(rest))
        {
            return null;
        }

        var command = new ScheduleCommand(tool, target);
        return rest.Split(' ').All(command.TryAddWord) ? command : null;
    }

    public Intent Resolve(IReadOnlyList<ScheduleSummary> schedules)
    {
        var matches = schedules.Where(s => CoversTarget(s) && _filters.TrueForAll(f => f(s))).ToList();
        var changed = matches.FindAll(s => _tool is "delete_schedule" || s.Paused == (_tool is "resume_schedule"));
        if (changed.Count == 1 || (_selectsAll && changed.Count is > 0 and <= MaxSchedules))
        {
            return new Intent.ToolCalls(
                [.. changed.Select(s => new ToolCallRequest(_tool, new() { ["id"] = s.Id }))],
                IsExact: true
            )
            {
                Action = ActionKind.Change,
                BypassesModel = true,
            };
        }

        var reply = (matches.Count, changed.Count) switch
        {
            (0, _) => "No schedule matches, so nothing was done. Say “show schedules” to list them. Backup jobs of "
                + "Proxmox are under Backups → Jobs.",
            (_, 0) => $"Already {(_tool is "pause_schedule" ? "paused" : "active")}: {List(matches)}.",
            _ => $"Several schedules match, so nothing was done: {List(changed)}. Name the action, the guest or the "
                + "day, say “all”, or use Automation → Schedules.",
        };
        return new Intent.DirectReply(reply) { Subject = _target };

        static string List(List<ScheduleSummary> items) => string.Join("; ", items.Take(MaxSchedules).Select(Describe));
    }

    private static string Describe(ScheduleSummary schedule)
    {
        var title = ToolTitles.Describe(schedule.Tool.Replace("_scheduled", "", StringComparison.Ordinal));
        var targets = schedule.Targets.Length == 0 ? "" : $" for {schedule.Targets}";
        return $"“{title}”{targets} {schedule.Description}";
    }

    /// <summary>Whether the schedule acts on the guest, node or storage that the message names, if it names one.</summary>
    private bool CoversTarget(ScheduleSummary schedule)
    {
        ResourceRef? reference = _target switch
        {
            { Guest: { } guest } => ResourceRef.Guest(guest.Vmid),
            { Node: { } node } => ResourceRef.Node(node.Name),
            { Storage: { } storage } => ResourceRef.Storage(storage.Name),
            _ => null,
        };
        return _target is null || (schedule.Cluster == _target.Cluster && schedule.Resources.Contains($"{reference}"));
    }

    private bool TryAddWord(string word)
    {
        _selectsAll |= word is "all" or "both";
        if (Array.Find(Actions, action => action.Words.Contains(word)).Tools is { } tools)
        {
            _filters.Add(s => tools.Any(tool => $"_{s.Tool}".Contains($"_{tool}", StringComparison.Ordinal)));
            return true;
        }

        var matchesTiming = TimingWords.FindFilter(word);
        if (matchesTiming is not null)
        {
            _filters.Add(s => s.Timing is { } timing && matchesTiming(timing));
        }

        return matchesTiming is not null || word is TokenizedText.NamePlaceholder || Filler.IsMatch(word);
    }

    [GeneratedRegex(
        @"\A(?<courtesy>(?:can|could|would) you )?"
            + @"(?<verb>cancel|delete|remove|unschedule|pause|suspend|disable|stop|turn off"
            + @"|resume|unpause|re-?enable|enable|turn on) (?<rest>.+)\z",
        Options
    )]
    private static partial Regex ChangeRequest { get; }

    [GeneratedRegex(@"\bschedules?\b(?<!on (?:a |the )?schedule)|\bscheduled (?!snapshot|backup)", Options)]
    private static partial Regex ScheduleNoun { get; }

    [GeneratedRegex(
        @"\b(?:scheduled|planned|recurring|automatic|hourly|daily|nightly|weekly|monthly|[a-z]+day) (?:· )?"
            + @"(?:snapshot|backup|restart|update|upgrade|shut down|start|(?:restore )?drill|restore test|ones?\b)"
            + @"|\A[a-z]+ing .*\b(?:every|daily|nightly|weekly|monthly)\b",
        Options
    )]
    private static partial Regex RecurringAction { get; }

    [GeneratedRegex(
        @"\A(?:the|my|our|that|this|all|both|of|for|on|at|to|it|its|up|down|downs|every|again|restore"
            + @"|schedules?|scheduled|planned|recurring|automatic|actions?|tasks?|ones?)\z",
        Options
    )]
    private static partial Regex Filler { get; }

    // "Pause it on Sunday" can ask to skip one run, and the "one" of "at one" is a time.
    [GeneratedRegex(@"\b(?:on|for|this) (?:the |this |one )?(?:[a-z]*day|night|hour|week|month)\b|\bat one\b", Options)]
    private static partial Regex SingleDay { get; }

    [GeneratedRegex(@"\bits?\b", Options)]
    private static partial Regex Pronoun { get; }
}
