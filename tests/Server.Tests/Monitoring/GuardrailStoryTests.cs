using System.Net;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Agent;
using Jarvis.Server.Tests.Notifications;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>What holds runbooks back, in the simulated cluster, and who is told how much. The kill switch, quorum and crash loops have stories of their own; the order of all is in <see cref="GuardrailTests"/>.</summary>
public sealed class GuardrailStoryTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task In_a_maintenance_window_nothing_is_mended_and_after_it_it_is(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.FaultAsync("guest-oom-loop", "102", ("seconds", "5"));
        var window = await rig.SendAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new
            {
                cluster = rig.Lab,
                target = "node/pve2",
                reason = "new memory",
            },
            HttpStatusCode.Created
        );
        await rig.PassAsync(Minute * 2);
        Assert.Empty(await rig.DeedsAsync());
        await rig.SendAsync(
            HttpMethod.Delete,
            $"/api/monitor/windows/{window.GetProperty("id").GetString()}",
            expected: HttpStatusCode.NoContent
        );

        await rig.FaultAsync("guest-crash", "103");
        await rig.SeesAsync("guest/103", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync("start_container"));
    }

    [Fact]
    public async Task Of_two_guests_that_crash_at_once_one_is_mended_after_the_other_and_who_crashes_again_has_to_wait()
    {
        await using var rig = await CureRig.StartAsync();
        await rig.FaultAsync("guest-crash", "102");
        await rig.FaultAsync("guest-crash", "103");
        await rig.UntilAsync(
            () => rig.All().Any(i => i.Blocked?.Contains("one thing at a time", StringComparison.Ordinal) is true),
            "one that waits for the other"
        );
        await rig.UntilAsync(
            () => rig.All() is { Count: 2 } all && all.All(i => i.State is IncidentState.Resolved),
            "both to run"
        );
        var (first, second) = (rig.All().MinBy(i => i.Attempts[0].At)!, rig.All().MaxBy(i => i.Attempts[0].At)!);
        Assert.True(
            first.Attempts[0].EndedAt <= second.Attempts[0].At,
            $"{first.Name} until {first.Attempts[0].EndedAt}, {second.Name} from {second.Attempts[0].At}"
        );

        var again = second.Target["guest/".Length..];
        await rig.FaultAsync("guest-crash", again);
        await rig.UntilAsync(
            () => rig.Latest(second.Target)!.Blocked?.Contains("a short while ago", StringComparison.Ordinal) is true,
            "a pause"
        );
        var later = await rig.SeesAsync(second.Target, i => i.Id != second.Id && i.State is IncidentState.Resolved);
        Assert.True(
            later.Attempts[0].At - second.Attempts[0].At >= Minute,
            $"{later.Attempts[0].At - second.Attempts[0].At}"
        );
    }

    /// <summary>Level 0 records and tells nobody; level 4 mends quietly, and speaks up when a person is needed.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task At_the_quiet_levels_nobody_is_told_while_no_person_is_needed(int level)
    {
        await using var ear = await Ear.StartAsync();
        await using var rig = await CureRig.StartAsync(level);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = ear.Address },
            }
        );
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.SeesAsync("guest/102", i =>
            level == 0 ? i.Blocked is not null : i.State is IncidentState.Resolved
        );
        await rig.PassAsync(Minute * 20, 5);
        string[] deeds = level == 0 ? [] : [$"runbook:restart-crashed-vm:{incident.Id}"];
        Assert.Equal(deeds, await rig.DeedsAsync());
        Assert.Empty(ear.All);

        // No runbook brings quorum back.
        await rig.FaultAsync("quorum-lost", "cluster");
        if (level == 0)
        {
            await rig.SeesAsync("cluster", i => i.Blocked is not null);
            await rig.PassAsync(Minute * 5, 5);
            Assert.Empty(ear.All);
        }
        else
        {
            await rig.UntilAsync(() => ear.All.Count > 0, "a word on the quorum");
        }
    }

    [Fact]
    public async Task A_model_guesses_at_the_cause_beside_what_was_found_and_nothing_waits_for_it()
    {
        const string Words =
            "It was killed by a fault of its own process. I am fairly sure, as the journal of its node says so.";
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await CureRig.StartAsync(
            more: [.. await LlmRig.SettingsAsync(llm), ("Monitoring:GuessByModel", "true")]
        );
        var slow = new Reply(new Block.Say("It was killed, I think.")) { PauseAfter = "It was" };
        llm.Add(slow);
        await rig.FaultAsync("guest-crash", "102");
        Assert.Null((await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved)).Guess);
        await rig.UntilAsync(() => !llm.Seen.IsEmpty, "the model is asked");
        Assert.Single(llm.Seen);

        llm.Model = _ => new(new Block.Say(Words));
        slow.Go.SetResult();
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 1 });
        await rig.FaultAsync("guest-crash", "103");
        await rig.SeesAsync("guest/103", i => i.Guess == Words, step: 0.1);
        // What machines say is marked as such.
        Assert.Matches("outside .*died with signal 11.*outside ", llm.Seen.Last().Text);
        Assert.Null(rig.Latest("guest/102")!.Guess);
    }
}
