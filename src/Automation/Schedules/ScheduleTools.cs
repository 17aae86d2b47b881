using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using Jarvis.Automation.Jobs;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Tools that create, list, pause, resume and delete schedules.</summary>
internal sealed class ScheduleTools(
    ScheduleService schedules,
    ScheduleAdvisor advisor,
    ChannelStore channels,
    TimeProvider time
)
{
    private const string BothDayFieldsWarning =
        "The expression has both a day of the month and a weekday. As in crontab, it runs on days that match either.";

    private static readonly string[] RunLabels = ["First run", "Second run", "Third run"];

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description(
        "Schedules another tool to run once or repeatedly, such as a nightly snapshot or a reboot at 03:00. "
            + "For snapshots use create_scheduled_snapshot."
    )]
    [Examples(
        "restart {guest} every night",
        "schedule a reboot of {node} for Sunday",
        "shut down {guest} at midnight",
        "start {guest} every weekday morning",
        "set up a recurring task",
        "run that weekly as a cron job"
    )]
    [ReadBack("the stored schedule")]
    [Phrase("create a schedule to {call}", "schedule {tool:title}[ for {guests}]", "create a schedule")]
    [CausesEvents("schedule.created")]
    public async Task<Planned<ScheduleView>> CreateScheduleAsync(
        [Length(1, 64)] string tool,
        [Description("the tool's arguments")] ToolArguments args,
        [
            Length(1, ScheduleReader.MaxLength),
            Description("cron, or words: every sunday at 3am, tomorrow 03:00"),
            Format(ValueFormat.Strict)
        ]
            string schedule,
        [Length(1, 64), Description("IANA name; default: the server's setting")] string? timeZone = null,
        CancellationToken cancellationToken = default
    )
    {
        var now = time.GetUtcNow();
        var zone = timeZone is null
            ? NotificationRouter.GetTimeZone(await channels.ReadSettingsAsync(cancellationToken))
            : ParseArgument("time_zone", () => TimeZones.Parse(timeZone));
        var timing = ParseArgument("schedule", () => ScheduleReader.Read(schedule, zone, now));
        var runs = ParseArgument("schedule", () => timing.RequireRuns(now, RunLabels.Length))
            .Select(timing.FormatLocal);
        var isDelay = ScheduleReader.IsDelay(schedule);
        var action = SelectAction(tool, args.Json, timing);
        var (arguments, advice) =
            tool is JobTools.RunTool
                ? await AdviseOnJobAsync(args.Json, timing, cancellationToken)
                : (action.Arguments, await advisor.GetWarningsAsync(action, timing, cancellationToken));
        var plan = new Plan
        {
            Summary = $"Run {timing.Describe()} ({timing.Zone.Id}):",
            Changes = timing.IsRecurring ? [.. RunLabels.Zip(runs, (label, at) => new Change(label, null, at))] : [],
            WarningDetails =
            [
                timing.IsRecurring
                    ? "This approval covers every run until the schedule is deleted."
                    : PlanWarning.Note("The run starts without asking again."),
                .. ScheduleReader.HasBothDayFields(schedule) ? (string[])[BothDayFieldsWarning] : [],
                .. isDelay
                    ? (string[])["The delay counts from the approval, so the run can start later than shown."]
                    : [],
                .. advice,
                PlanWarning.Note(
                    "A run is planned again when it starts, so its guests and figures can differ from these."
                ),
            ],
            Undo = "delete the schedule under Automation",
            Binds = [isDelay ? schedule : timing.Text, timing.Zone.Id],
            Schedules = new(action.Tool, arguments) { Title = $"“{ToolTitles.Describe(action.Tool)}”" },
        };
        return new(plan, async (run, cancellationToken) =>
            await run.VerifyCreatedAsync(schedules, await schedules.CreateAsync(timing, run, cancellationToken))
        );
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description("Lists schedules with their next run and last result.")
    ]
    [Examples(
        "list my schedules",
        "what is scheduled for tonight",
        "show the recurring tasks",
        "when does the scheduled restart run next",
        "which automations are planned",
        "did the scheduled snapshot run",
        "what cron jobs does Jarvis have",
        "schedules",
        "show the schedules of {guest}",
        "what is scheduled for {guest}",
        "which scheduled actions are there",
        "is anything scheduled on {node}",
        "what are my scheduled jobs",
        "are automatic snapshots set up",
        "are any automatic reboots planned",
        "what runs automatically at night",
        "did my scheduled jobs run",
        "are updates installed automatically",
        "is a schedule paused",
        "which scheduled actions are coming up next"
    )]
    [Headline(
        "{items(nextRunAt or paused)#schedule} in Jarvis.",
        "Nothing is scheduled in Jarvis. Backup jobs of Proxmox are under Backups → Jobs."
    )]
    [ShowTable(
        "items(nextRunAt or paused)",
        "Schedule: {tool}[ for {targets}] | When: {description} ({timeZone}) | nextRunAt | Last run: lastRun.status",
        "Notes: {?paused}paused[: {pausedReason}]"
    )]
    public async Task<Rows<ScheduleView>> GetSchedulesAsync(
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => new(await schedules.ListAsync(run.Caller, cluster?.Value, cancellationToken), 0, []);

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description("Deletes a schedule and revokes its approval.")]
    [Examples(
        "delete the schedule",
        "cancel the nightly restart of {guest}",
        "remove the scheduled task {name}",
        "stop running that recurring job",
        "unschedule the reboot"
    )]
    [ReadBack("the stored schedule")]
    [Phrase("{own}delete the schedule", "delete a schedule")]
    [Traits(ToolTraits.NotSchedulable)]
    [CausesEvents("schedule.deleted")]
    public async Task<Planned<string>> DeleteScheduleAsync(
        [Length(1, 64), Description("from get_schedules"), ValuesFrom("get_schedules")] string id,
        CancellationToken cancellationToken = default
    )
    {
        var warning = PlanWarning.Note("Snapshots and backups that the schedule created will be kept.");
        var plan = await PlanChangeAsync(id, "Delete", warning, cancellationToken);
        return new(plan, (run, cancellationToken) => DeleteAsync(id, run, cancellationToken));
    }

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description("Pauses a schedule.")]
    [Examples(
        "pause the schedule",
        "put the recurring task on hold",
        "disable the scheduled restart of {guest} for now",
        "suspend the nightly schedule"
    )]
    [ReadBack("the stored schedule")]
    [Phrase("{own}pause the schedule", "pause a schedule")]
    [Traits(ToolTraits.NotSchedulable)]
    [CausesEvents("schedule.paused")]
    public async Task<Planned<string>> PauseScheduleAsync(
        [Length(1, 64), Description("from get_schedules"), ValuesFrom("get_schedules")] string id,
        CancellationToken cancellationToken = default
    )
    {
        var warning = PlanWarning.Note("Runs are skipped until the schedule is resumed.");
        var plan = await PlanChangeAsync(id, "Pause", warning, cancellationToken);
        return new(plan, (run, cancellationToken) => SetPausedAsync(id, paused: true, run, cancellationToken));
    }

    [Tool(Tier.Red, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description("Resumes a paused schedule.")]
    [Examples(
        "resume the schedule",
        "unpause the recurring task",
        "enable the scheduled restart of {guest} again",
        "turn the paused schedule back on"
    )]
    [ReadBack("the stored schedule")]
    [Phrase("{own}resume the schedule", "resume a schedule")]
    [Traits(ToolTraits.NotSchedulable)]
    [CausesEvents("schedule.resumed")]
    public async Task<Planned<string>> ResumeScheduleAsync(
        [Length(1, 64), Description("from get_schedules"), ValuesFrom("get_schedules")] string id,
        CancellationToken cancellationToken = default
    )
    {
        var plan = await PlanChangeAsync(id, "Resume", "The runs start without asking again.", cancellationToken);
        return new(plan, (run, cancellationToken) => SetPausedAsync(id, paused: false, run, cancellationToken));
    }

    private async Task<string> DeleteAsync(string id, ToolRun run, CancellationToken cancellationToken) =>
        await schedules.DeleteAsync(id, run.Caller, cancellationToken) is { } error
            ? throw new WrongStateException(error.Detail)
            : await run.VerifyDeletedAsync(schedules, id, "Deleted the schedule.");

    private async Task<string> SetPausedAsync(
        string id,
        bool paused,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        await schedules.SetPausedAsync(id, paused, run.Caller, cancellationToken) is { } error
            ? throw new WrongStateException(error.Detail)
            : await run.VerifyPausedAsync(schedules, id, paused, $"{(paused ? "Paused" : "Resumed")} the schedule.");

    /// <summary>Applies the rules for a scheduled call to each step. The gate reports steps that are not well-formed.</summary>
    private async Task<(string Arguments, List<PlanWarning> Warnings)> AdviseOnJobAsync(
        string arguments,
        ScheduleTiming timing,
        CancellationToken cancellationToken
    )
    {
        var job = JsonNode.Parse(arguments)!;
        var steps = (job["steps"] as JsonArray ?? []).Take(JobLimits.MaxSteps).OfType<JsonObject>().ToList();
        var namedSnapshots = steps
            .Where(step => $"{step["tool"]}" is "delete_snapshot" or "rollback_snapshot")
            .Select(step => $"{(step["args"] as JsonObject)?["name"]}")
            .ToHashSet(StringComparer.Ordinal);
        List<Task<IEnumerable<PlanWarning>>> advice = [];
        foreach (var (index, step) in steps.Index())
        {
            if (step["tool"] is not JsonValue tool || step["args"] is not JsonObject stepArguments)
            {
                continue;
            }

            // A later step can refer to a snapshot only if it keeps its name.
            var action = SelectAction(
                $"{tool}",
                stepArguments.ToJsonString(),
                timing,
                renamesSnapshots: timing.IsRecurring && !namedSnapshots.Contains($"{stepArguments["name"]}")
            );
            if (timing.IsRecurring && action.Facts.Parameters.ContainsKey("new_vmid"))
            {
                throw new WrongStateException(
                    $"Step {index + 1} creates a guest, so the job can be scheduled only once.",
                    "schedule"
                );
            }

            step["tool"] = action.Tool;
            step["args"] = JsonNode.Parse(action.Arguments);
            advice.Add(AdviseOnStepAsync(action, index + 1));
        }

        return (job.ToJsonString(), [.. (await Task.WhenAll(advice)).SelectMany(warnings => warnings)]);

        async Task<IEnumerable<PlanWarning>> AdviseOnStepAsync(ScheduledAction action, int number) =>
            (await advisor.GetWarningsAsync(action, timing, cancellationToken)).Select(warning =>
                warning with
                {
                    Step = number,
                }
            );
    }

    private async Task<Plan> PlanChangeAsync(
        string id,
        string verb,
        PlanWarning warning,
        CancellationToken cancellationToken
    ) =>
        await schedules.DescribeInScopeAsync(id, cancellationToken) is { } description
            ? new() { Summary = $"{verb} the schedule {description}.", WarningDetails = [warning] }
            : throw new WrongStateException("The schedule was not found. List the schedules to find its ID.", "id");

    // Scheduled snapshots need a new name each time and a retention, and must wait for a guest's update.
    private static ScheduledAction SelectAction(
        string tool,
        string arguments,
        ScheduleTiming timing,
        bool renamesSnapshots = true
    )
    {
        var scheduledTool = renamesSnapshots && tool is "create_snapshot" ? ScheduledAction.SnapshotTool : tool;
        if (timing.IsRecurring && scheduledTool is ScheduledAction.SnapshotTool)
        {
            arguments = StoredArguments.Edit(scheduledTool, arguments, SnapshotLimits.AddRetention) ?? arguments;
        }

        var action = new ScheduledAction(scheduledTool, arguments);
        if (tool is "bulk_guests" && action.GetArgument("action") is "snapshot")
        {
            throw new WrongStateException(
                "To schedule snapshots of several guests, schedule “Create snapshot” with a selector.",
                "tool"
            );
        }

        // The gate has not validated the steps of a job yet.
        var steps = JsonNode.Parse(arguments)?["steps"] as JsonArray ?? [];
        var unschedulable = steps
            .Select(step => $"{(step as JsonObject)?["tool"]}")
            .Prepend(tool)
            .FirstOrDefault(name => ToolFacts.Get(name).Has(ToolTraits.NotSchedulable));
        return unschedulable is not null
            ? throw new WrongStateException(
                $"“{ToolTitles.Describe(unschedulable)}” cannot be scheduled, because it needs a user.",
                "tool"
            )
            : action;
    }

    private static T ParseArgument<T>(string name, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (FormatException e)
        {
            throw new WrongStateException(e.Message, name);
        }
    }
}
