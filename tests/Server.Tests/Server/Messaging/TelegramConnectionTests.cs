using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Jarvis.Server.Messaging;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

[WithWorkers(WorkerGroups.All)]
public sealed class TelegramConnectionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_conflict_is_explained_in_the_settings_and_ends_without_a_restart()
    {
        await using var rig = await StartAsync();
        await rig.WaitUntilHandledAsync();

        using (var otherProgram = new HttpClient(MemoryNetwork.CreateHandler()))
        {
            var polling = otherProgram.PostAsync(
                new Uri($"{rig.Api.Address}/bot{FakeBotApi.Token}/getUpdates"),
                JsonContent.Create(new { timeout = 1 }),
                Cancellation
            );
            await WaitForErrorAsync(rig, "also reads this bot's messages");
            using var poll = await rig.Server.Time.RunUntilAsync(polling, TimeSpan.FromSeconds(1));
        }

        await rig.AskAsync(Admin, "/help", "This chat is linked");

        rig.Api.SetWebhook(true);
        await WaitForErrorAsync(rig, "has set a webhook");
        Assert.Empty(rig.Api.GetCallTimes("deleteWebhook"));

        rig.Api.SetWebhook(false);
        await rig.AskAsync(Admin, "/help", "This chat is linked");
        Assert.Null(await GetErrorAsync(rig));
    }

    [Fact]
    public async Task A_slow_request_to_turn_the_chat_on_does_not_undo_a_later_one_to_turn_it_off()
    {
        await using var rig = await StartAsync();
        await rig.SaveSettingsAsync(enabled: false, allowRedApprovals: false);
        var settings = rig.Server.Services.GetRequiredService<MessengerSettingsEditor>();
        var response = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        rig.Api.GetMeDelay = response.Task;

        var turningOn = settings.SaveAsync(
            "",
            new() { Enabled = true, ChannelId = rig.ChannelId },
            null,
            "admin",
            Cancellation
        );
        var turningOff = settings.SaveAsync("", new() { Enabled = false }, null, "admin", Cancellation);
        response.SetResult();

        Assert.All(await Task.WhenAll(turningOn, turningOff), saved => Assert.Null(saved.Error));
        Assert.False((await settings.GetAsync(Cancellation)).Value.Enabled);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task After_429_Jarvis_waits_as_long_as_Telegram_says_and_loses_no_answer()
    {
        await using var rig = await StartAsync();
        await rig.WaitUntilHandledAsync();

        // A short limit is waited out in place. After a long one, the answer is sent from the stored conversation.
        foreach (
            var (seconds, question, answer) in new[]
            {
                (10, "/help", "This chat is linked"),
                (60, "is ci running?", "ci (104) is running"),
            }
        )
        {
            var before = rig.Api.GetCallTimes("sendMessage").Count;
            rig.Api.Limit("sendMessage", TimeSpan.FromSeconds(seconds));
            await rig.AskAsync(Admin, question, answer);
            Assert.Equal(before + 2, rig.Api.GetCallTimes("sendMessage").Count);
        }

        await rig.WaitUntilHandledAsync();
        var limitedAt = rig.Lab.Now;
        var polls = rig.Api.GetCallTimes("getUpdates").Count;
        rig.Api.Limit("getUpdates", TimeSpan.FromSeconds(45));
        await rig.AskAsync(Admin, "/help", "This chat is linked");
        await rig.WaitUntilHandledAsync();
        Assert.Single(rig.Api.GetCallTimes("getUpdates").Skip(polls), at => at < limitedAt.AddSeconds(45));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_user_who_blocks_the_bot_delays_no_other_user()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();

        rig.Api.Block(Admin);
        rig.Api.Send(Admin, "is ci running?");
        await rig.Lab.WaitUntilAsync(
            () => rig.Server.Log.All.Any(line => line.Contains("blocked by the user", StringComparison.Ordinal)),
            "the refusal"
        );

        await rig.AskAsync(Olga, "is ci running?", "ci (104) is running");
    }

    [Fact]
    public async Task The_token_reaches_no_log_trace_event_or_error()
    {
        ConcurrentQueue<string> traces = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name is "System.Net.Http",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = activity => traces.Enqueue(string.Join(' ', activity.TagObjects)),
        };
        await using var rig = await StartAsync();
        ActivitySource.AddActivityListener(listener);
        await rig.WaitUntilHandledAsync();

        rig.Api.EchoesPath = true;
        rig.Api.Send(Admin, "is ci running?");
        await rig.Lab.WaitUntilAsync(
            () => rig.Server.Log.All.Any(line => line.Contains("Cannot receive messages", StringComparison.Ordinal)),
            "the warning"
        );
        var error = await GetErrorAsync(rig);
        await rig.SaveSettingsAsync(enabled: false, allowRedApprovals: false);
        var refusal = await rig.Lab.SendAsync(
            HttpMethod.Put,
            "/api/messenger/settings",
            new { enabled = true, channelId = rig.ChannelId },
            HttpStatusCode.UnprocessableEntity
        );
        var events = await rig.Lab.SendAsync(HttpMethod.Get, "/api/events");

        Assert.Contains("No upstream", error, StringComparison.Ordinal);
        Assert.Contains("messenger.failed", events.ToString(), StringComparison.Ordinal);
        Assert.All([error, refusal.ToString(), events.ToString()], text =>
            Assert.DoesNotContain(FakeBotApi.TokenSecret, text, StringComparison.Ordinal)
        );
        // The test's own requests show that tracing is on. The rig checks the log.
        Assert.NotEmpty(traces);
        Assert.DoesNotContain(traces, trace => trace.Contains(FakeBotApi.TokenSecret, StringComparison.Ordinal));
    }

    private static async Task WaitForErrorAsync(TelegramRig rig, string expected)
    {
        var connection = rig.Server.Services.GetRequiredService<MessengerConnection>();
        await rig.Lab.WaitUntilAsync(
            () => connection.PollError?.Contains(expected, StringComparison.Ordinal) is true,
            expected
        );
        Assert.Contains(expected, await GetErrorAsync(rig), StringComparison.Ordinal);
    }

    private static async Task<string?> GetErrorAsync(TelegramRig rig) =>
        (await rig.Lab.SendAsync(HttpMethod.Get, "/api/messenger/settings")).GetProperty("error").GetString();
}
