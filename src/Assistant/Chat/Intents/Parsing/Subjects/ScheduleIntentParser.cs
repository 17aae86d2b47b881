using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Automation.Jobs;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>An action, its time, and whether the user's scope includes Proxmox backup jobs.</summary>
internal sealed record TimedAction(Intent.ToolCalls Action, TimedSentence Sentence, bool CanCreateJobs);

/// <summary>Turns an action with a time, such as "reboot it at 3", into a request for a schedule.</summary>
internal static partial class ScheduleIntentParser
{
    public const string UpdateTool = "safe_update_guest";

    public const string Tool = "create_schedule";

    /// <summary>Returns null if the message is not an action with a time.</summary>
    /// <param name="message">The message.</param>
    /// <param name="whole">The interpretation of the message without regard to schedules.</param>
    /// <param name="parseAction">Interprets the message without its time.</param>
    /// <param name="now">The current time.</param>
    /// <param name="canCreateJobs">Whether the user's scope includes Proxmox backup jobs.</param>
    public static Intent? Parse(
        Utterance message,
        Intent whole,
        Func<Utterance, Intent> parseAction,
        DateTimeOffset now,
        bool canCreateJobs = true
    )
    {
        var isImmediate = whole is Intent.ToolCalls { Action: not null };
        var names = message.NamedResources.Where(m => m.Guest is not null || m.Node is not null).Select(m => m.Called);
        var isQuestion =
            message.Tokenized.HasQuestionMark && !message.Tokenized.StartsWithAny("can you", "could you", "would you");
        Intent? fallback = null;
        foreach (var sentence in TimedSentence.Split(message.Tokenized.Text))
        {
            // The action parser skips "the first", and a guest can be called "sun".
            if (
                (isImmediate && !sentence.Time.StartsWith("on the ", StringComparison.OrdinalIgnoreCase))
                || sentence.Time.Split(' ', ',').Intersect(names, StringComparer.OrdinalIgnoreCase).Any()
            )
            {
                continue;
            }

            var request = message.WithText(sentence.Action + (isQuestion ? "?" : ""));
            var task = new ClusterScope(request).RemovePlace();
            if (
                !Description.IsMatch(sentence.Action)
                && (ParseGuestTask(task) ?? ParseServiceRestart(task) ?? parseAction(request))
                    is Intent.ToolCalls
                    {
                        Action: not (null or ActionKind.Remember or ActionKind.Forget),
                        IsExact: true,
                        BypassesModel: false,
                    } action
                && (action.Requests.Count == 1 ? !Conjunction.IsMatch(sentence.Action) : CanBeJob(request, sentence))
            )
            {
                return CreateIntent(message, whole, new(action, sentence, canCreateJobs), now);
            }

            if (whole is Intent.Unrecognized { DefersAction: true } || FindGuestTool(request) is not null)
            {
                fallback ??= AmbiguousName.AskForCluster(message);
            }
        }

        return fallback;
    }

    /// <summary>Whether every clause is an action or a name, so that the time cannot belong to a remark.</summary>
    private static bool CanBeJob(Utterance request, TimedSentence sentence) =>
        sentence.Keep is null
        && Conjunction
            .Split(sentence.Action)
            .Where(clause => !string.IsNullOrWhiteSpace(clause))
            .Select(clause => request.WithText(clause).Masked.Words.Where(word => word is not ("" or "then")).ToList())
            .All(words =>
                words is [TokenizedText.NamePlaceholder] || (words.Count > 0 && Vocabulary.StartsAction(words, 0))
            );

    /// <summary>Parses the update with checks and the restore drill, which the action parser does not know.</summary>
    private static Intent.ToolCalls? ParseGuestTask(Utterance request)
    {
        if (
            request is not { NamedResources: [{ Guest: { Template: false } guest, Or: [] } target] }
            || FindGuestTool(request) is not { } tool
        )
        {
            return null;
        }

        return new([new(tool, TargetArguments.ForGuest(target, request.Clusters))], IsExact: true)
        {
            Target = target,
            Action = ActionKind.Change,
        };
    }

    /// <summary>Parses the restart of a node's service. Without a time, the index offers it.</summary>
    private static Intent.ToolCalls? ParseServiceRestart(Utterance request)
    {
        var restart = ServiceRestart.Match(string.Join(' ', request.Masked.Words).Trim());
        var service = restart.Groups["service"].Value;
        if (
            !restart.Success
            || !(restart.Groups["noun"].Success || Vocabulary.IsService(service))
            || (request.Tokenized.HasQuestionMark && !restart.Groups["polite"].Success)
            || request.NamedResources is not [{ Node.Name: var node, Guest: null, Or: [] } target]
        )
        {
            return null;
        }

        var arguments = TargetArguments.InCluster(target, request.Clusters, ("node", node), ("service", service));
        return new([new("restart_service", arguments)], IsExact: true) { Target = target, Action = ActionKind.Restart };
    }

    /// <summary>Returns the tool that the words of an update or a restore drill ask for, whatever their target is.</summary>
    public static string? FindGuestTool(Utterance request)
    {
        var task = GuestTask.Match(string.Join(' ', request.Masked.Words).Trim());
        if (!task.Success || (request.Tokenized.HasQuestionMark && !task.Groups["polite"].Success))
        {
            return null;
        }

        return task.Groups["update"].Success ? UpdateTool : "test_restore";
    }

    /// <summary>Returns the request for the schedule or backup job, or the reason why the time cannot be used.</summary>
    public static Intent CreateIntent(Utterance message, Intent whole, TimedAction timing, DateTimeOffset now)
    {
        var (action, sentence, canCreateJobs) = timing;
        try
        {
            var schedule = ScheduleReader.ReadFromSentence(sentence.Time, now);
            var isBackup =
                action.Requests is [var request]
                && (request.Tool is "backup_guest" || request.Arguments["action"]?.ToString() is "backup");
            var isRecurring = ScheduleReader.Read(schedule, TimeZoneInfo.Utc, now).IsRecurring;
            var job =
                isBackup && isRecurring && canCreateJobs
                    ? BackupJobRequest.Create(message, action, schedule, sentence.Keep)
                    : null;
            if (isBackup && job is null && sentence.Keep is not null)
            {
                throw new FormatException(
                    canCreateJobs
                        ? "To keep a number of backups, name the guests and a repetition, such as "
                            + "“every night and keep 7”, or create a job under Backups → Jobs."
                        : "Keeping a number of backups takes a backup job, which needs access to the whole cluster."
                );
            }

            // A template would let "same for paperless" repeat the action without its time.
            return action with
            {
                Requests = [job ?? CreateSchedule(message, action.Requests, sentence, schedule, isRecurring)],
                Preamble = job is null ? null : BackupJobRequest.Explanation,
                // A model that may create the job could also run the backup now.
                BypassesModel = job is not null,
                Template = null,
                Timing = timing,
            };
        }
        catch (FormatException e)
        {
            return new Intent.Unrecognized
            {
                Reply =
                    $"I cannot schedule that for “{sentence.Time}”, so nothing was done. {e.Message} "
                    + $"To run it now, say “{sentence.Action}”.",
                Partial = (whole as Intent.Unrecognized)?.Partial,
                Subject = action.Target,
                DefersAction = true,
            };
        }
    }

    private static ToolCallRequest CreateSchedule(
        Utterance message,
        IReadOnlyList<ToolCallRequest> requests,
        TimedSentence sentence,
        string schedule,
        bool isRecurring
    )
    {
        var calls = requests.Select(request => CreateCall(request, sentence, isRecurring)).ToList();
        var call = calls is [var only]
            ? only
            : new()
            {
                ["tool"] = JobTools.RunTool,
                ["args"] = new JsonObject
                {
                    ["title"] = ShortText.Fit(DisplayFormat.Capitalize(sentence.Action), JobTools.MaxTitleLength),
                    ["steps"] = new JsonArray([.. calls]),
                },
            };
        call["schedule"] = schedule;
        if (message.TimeZone is not null)
        {
            call["time_zone"] = message.TimeZone;
        }

        return new(Tool, call);
    }

    private static JsonObject CreateCall(ToolCallRequest request, TimedSentence sentence, bool isRecurring)
    {
        var (tool, arguments) = (request.Tool, request.Arguments.DeepClone().AsObject());
        // Without pruning, every run would be refused once the storage's retention is full.
        if (isRecurring && tool is "backup_guest")
        {
            arguments["prune"] = true;
        }

        // Today's package lists are out of date when the run is due.
        if (tool is "upgrade_node")
        {
            arguments["refresh"] = true;
        }

        if (tool is "create_snapshot" || (tool is "bulk_guests" && arguments["action"]?.ToString() is "snapshot"))
        {
            tool = "create_scheduled_snapshot";
            arguments.Remove("action");
            arguments.Remove("order");
            arguments.Remove("stop_at_failure");
            // Drops a name that the action parser generated.
            if (!sentence.Action.Contains($"{arguments["name"]}", StringComparison.OrdinalIgnoreCase))
            {
                arguments.Remove("name");
            }

            if (sentence.Keep is { } keep)
            {
                arguments["keep"] = keep;
            }
        }
        else if (sentence.Keep is not null)
        {
            throw new FormatException($"“Keep {sentence.Keep}” applies only to snapshots and backups.");
        }

        return new() { ["tool"] = tool, ["args"] = arguments };
    }

    [GeneratedRegex(
        @"\A(?<polite>(?:can|could|would) you )?(?:(?:safely )?(?<update>update|upgrade|patch)|(?:(?:run|do) )?(?:an? )?"
            + @"(?:restore drill|restore test|test restore)(?: of| for| on)?)(?: the)?(?: vm| container| guest)? +·(?: +safely)?\z"
    )]
    private static partial Regex GuestTask { get; }

    [GeneratedRegex(
        @"\A(?<polite>(?:can|could|would) you )?(?:restart|bounce)(?: the)?(?<noun> service)? "
            + @"(?!the |service )(?<service>[a-z][a-z0-9@._-]*)(?<noun> service| daemon)? on(?: the)?(?: node| host)? +·\z"
    )]
    private static partial Regex ServiceRestart { get; }

    // In "restart the VM that crashed at 3", the time is not the time of the action.
    [GeneratedRegex(
        @";|\b(?:that|which|because|since|as|but)\b| now\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Description { get; }

    // Beside a single action, the other clause can own the time: "restart db, it crashed at 3".
    [GeneratedRegex(@",|\band\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Conjunction { get; }
}
