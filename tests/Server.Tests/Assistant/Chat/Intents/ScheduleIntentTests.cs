using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Automation.Schedules;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Automation)]
public sealed class ScheduleIntentTests
{
    private static readonly ScheduleSummary[] Schedules =
    [
        Summarize("a", "create_scheduled_snapshot", "gitea", "0 2 * * *"),
        Summarize("b", "backup_guest", "gitea", "0 3 * * 0"),
        Summarize("c", "restart_container", "jellyfin", "0 4 * * 6") with
        {
            Paused = true,
        },
    ];

    // In the file, a part of the refusal follows "!", and "-" means that the message requests no schedule.
    [Fact]
    public void Every_request_has_its_labelled_schedule()
    {
        var mismatches =
            from row in PhraseFile.Read("schedule-requests.tsv")
            let actual = Describe(Parse(row[0]))
            where row[1][0] is '!' ? !actual.Contains(row[1][1..], StringComparison.Ordinal) : actual != row[1]
            select $"{row[0]}: expected {row[1]}, got {actual}";

        Assert.False(mismatches.Any(), string.Join('\n', mismatches));
    }

    [Theory]
    [InlineData("back up postgres every sunday", "backup_guest postgres true | every Sunday at 02:00")]
    [InlineData("back up postgres every night and keep 7", "needs access to the whole cluster")]
    public void A_user_who_cannot_create_backup_jobs_gets_a_schedule_that_prunes(string text, string expected) =>
        Assert.Contains(expected, Describe(Parse(text, canCreateJobs: false)), StringComparison.Ordinal);

    [Fact]
    public void A_model_cannot_run_a_scheduled_or_refused_action_now() =>
        Assert.All(PhraseFile.Read("schedule-requests.tsv").Where(row => row[1] is not "-"), row =>
        {
            var intent = Parse(row[0])!;
            var calls = intent is Intent.ToolCalls { IsExact: true, Action: not null } action ? action.Requests : [];
            Assert.True(intent.BypassesModel || calls.All(call => call.Tool is ScheduleIntentParser.Tool), row[0]);
        });

    [Theory]
    [InlineData("cancel the nightly snapshot of gitea", "delete_schedule a")]
    [InlineData("delete the backup schedule for gitea", "delete_schedule b")]
    [InlineData("cancel the scheduled reboot of jellyfin", "delete_schedule c")]
    [InlineData("cancel all schedules of gitea", "delete_schedule a; delete_schedule b")]
    [InlineData("pause the sunday backup", "pause_schedule b")]
    [InlineData("can you pause gitea's snapshot schedule?", "pause_schedule a")]
    [InlineData("stop backing up gitea every week", "pause_schedule b")]
    [InlineData("pause the gitea schedule at 3:00", "pause_schedule b")]
    [InlineData("pause the gitea snapshots", "pause_schedule a")]
    [InlineData("pause the nightly one for gitea", "pause_schedule a")]
    [InlineData("delete the nightly one for gitea", null)]
    [InlineData("pause the backup schedule of gitea at one", null)]
    [InlineData("pause the backup schedule of gitea for one week", null)]
    [InlineData("resume the schedule", "resume_schedule c")]
    [InlineData("pause the schedule of gitea", "?")]
    [InlineData("pause the schedule of jellyfin", "?")]
    [InlineData("cancel the monthly backup of gitea", "?")]
    [InlineData("delete the nightly snapshot of gitea", null)]
    [InlineData("stop gitea every night", null)]
    [InlineData("stop gitea on a schedule", null)]
    [InlineData("pause gitea", null)]
    [InlineData("don't cancel the schedule of jellyfin", null)]
    [InlineData("cancel the schedule of jellyfin?", null)]
    [InlineData("pause the backup schedule of gitea until friday", null)]
    [InlineData("pause the backup schedule of gitea tomorrow", null)]
    [InlineData("pause the backup schedule of gitea on sunday", null)]
    [InlineData("cancel all schedules except gitea", null)]
    public void A_command_selects_only_the_schedules_that_it_describes(string text, string? expected)
    {
        var intent = ScheduleCommand.Parse(new(text, DemoLab.Clusters), null)?.Resolve(Schedules);

        Assert.Equal(expected, intent is null ? null : DemoLab.Describe(intent));
    }

    [Theory]
    [InlineData("hourly", "15 */6 * * *", true)]
    [InlineData("hourly", "*/15 * * * *", false)]
    [InlineData("nightly", "0 2 * * 1-5", true)]
    [InlineData("nightly", "0 * * * *", false)]
    [InlineData("weekly", "0 2 * * 1,4", true)]
    [InlineData("weekly", "0 2 * * 0#1", false)]
    [InlineData("monthly", "0 2 * * 0#1", true)]
    [InlineData("monthly", "0 2 1 1 *", false)]
    [InlineData("tuesday", "0 2 * * 1-4", true)]
    [InlineData("sundays", "0 2 * * 0", true)]
    [InlineData("sunday", "0 2 * * *", false)]
    [InlineData("weekdays", "0 2 * * 1-5", true)]
    [InlineData("3:00", "0 3,15 * * *", true)]
    [InlineData("3:00", "0 * * * *", false)]
    [InlineData("3:00", "2026-11-23T02:00:00Z", true)]
    public void A_word_selects_a_schedule_by_its_runs(string word, string schedule, bool expected) =>
        Assert.Equal(expected, TimingWords.FindFilter(word)!(ScheduleTiming.FromStored(schedule, "Europe/Berlin")));

    [Theory]
    [InlineData("remind me tomorrow at 9 to check the backup", "set_reminder Check the backup 2026-11-23T08:00:00Z")]
    [InlineData("remind me to call anna on friday at 5pm", "set_reminder Call anna 2026-11-27T16:00:00Z")]
    [InlineData("remind me every day at 9 to check the backup", "?")]
    public void A_reminder_is_read_in_the_time_zone_of_the_user(string text, string expected) =>
        Assert.Equal(expected, DemoLab.Describe(DemoLab.Resolve(text, CreateMessage)));

    [Theory]
    [InlineData("show schedules")]
    [InlineData("what's scheduled for gitea?")]
    [InlineData("which schedules do I have?")]
    [InlineData("list my scheduled tasks")]
    public async Task A_question_about_schedules_lists_them(string text) =>
        Assert.Equal("get_schedules", DemoLab.Describe(await MatchLab.ResolveAsync(text)));

    [Fact]
    public async Task The_chat_lists_a_schedule_and_asks_for_approval_to_cancel_it()
    {
        await using var rig = await LlmRig.StartAsync();
        var request = new
        {
            tool = "create_snapshot",
            args = new { guest = 104 },
            schedule = "every night at 3",
        };
        await rig.Tools.RunAsync("create_schedule", request, confirmed: true);

        var list = await rig.AskAsync("what is scheduled for ci?", provider: "built-in");
        var cancel = await rig.AskAsync("cancel the nightly snapshot of ci");
        var job = await rig.AskAsync("back up ci every night and keep 7");
        var nodeJob = await rig.AskAsync("back up everything on pve3 every sunday");

        Assert.Matches(@"- Create snapshot for ci \(104\).*[Ee]very day at 03:00", Text(list));
        Assert.Contains("Delete the schedule", Text(cancel), StringComparison.Ordinal);
        Assert.Single(cancel.GetProperty("approvals").EnumerateArray());
        Assert.Contains("needs your approval: Create a backup job", Text(job), StringComparison.Ordinal);
        Assert.Contains("needs your approval: Create a backup job", Text(nodeJob), StringComparison.Ordinal);
        Assert.Contains("also runs while Jarvis is down", Text(nodeJob), StringComparison.Ordinal);

        static string? Text(JsonElement answer) => answer.GetProperty("text").GetString();
    }

    internal static Intent? Parse(string text, bool canCreateJobs = true) =>
        ScheduleIntentParser.Parse(
            CreateMessage(text),
            DemoLab.Resolve(text),
            action => IntentParser.Parse(action, DialogueContext.Empty, Lab.Now),
            Lab.Now,
            canCreateJobs
        );

    private static Utterance CreateMessage(string text) => new(text, DemoLab.Clusters) { TimeZone = "Europe/Berlin" };

    // The texts for display have no part in the selection.
    private static ScheduleSummary Summarize(string id, string tool, string guest, string cron)
    {
        string reference = DemoLab.Clusters[0].Guests.First(g => g.Name == guest).Ref;
        return new(id, tool, "homelab", "its targets", [reference], "its timing", new(cron, TimeZoneInfo.Utc), false);
    }

    private static string Describe(Intent? intent)
    {
        if (intent is not Intent.ToolCalls { Requests: [var (tool, arguments)] })
        {
            return intent is Intent.Unrecognized { Miss: null } refusal ? refusal.Reply : "-";
        }

        if (tool is BackupJobRequest.Tool)
        {
            return $"job {arguments["storage"]} {arguments["schedule"]} {arguments["node"]}{arguments["retention"]}".TrimEnd();
        }

        var timing = ScheduleReader.Read(
            $"{arguments["schedule"]}",
            TimeZones.Parse($"{arguments["time_zone"]}"),
            Lab.Now
        );
        var calls = arguments["args"]!["steps"]?.AsArray().ToList() ?? [arguments];
        var described = calls.Select(call =>
            $"{call!["tool"]} {string.Join(' ', call["args"]!.AsObject().Select(argument => argument.Value))}"
        );
        return $"{string.Join("; ", described)} | {timing.Describe()}";
    }
}
