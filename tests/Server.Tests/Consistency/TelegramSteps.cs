using System.Net;
using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Server.Messaging;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The Telegram steps of the consistency test, and their invariant. They run only in this order.</summary>
internal static class TelegramSteps
{
    /// <summary>The chat of <see cref="ConsistencyWorld.ScopedUser"/>.</summary>
    public const long ScopedChat = 1003;

    private const string Target = "guest/102";
    private const string Crash = "db (102) stopped unexpectedly";
    private const string ReviewFix = "Review fix: Start db (102) on pve2";
    private const string Acknowledge = "Acknowledge";
    private const string Silence = "Silence for 8 hours";

    /// <summary>A user with a scope gets no fix, as in the dashboard.</summary>
    public static async Task<string?> AcknowledgeCrashAsync(ConsistencyWorld world)
    {
        var telegram = await world.ConnectTelegramAsync();
        world.Faulted.Add(Target);
        await world.Rig.FaultAsync("guest-crash", "102");
        await world.Rig.WaitForIncidentAsync(Target, incident => incident.State is IncidentState.Proposed);
        var message = await telegram.ReceiveAsync(ScopedChat, Crash);
        message = await telegram.WaitForButtonsAsync(message, Acknowledge, Silence);

        await telegram.PressAsync(message, Acknowledge, "Acknowledged: ");

        await telegram.WaitForButtonsAsync(message, Silence);
        var problems = await world.ListAsync($"/api/problems?target={Target}");
        Assert.Contains(problems, problem => problem.GetText("acknowledgedBy") is ConsistencyWorld.ScopedUser);
        return "db (102) crashes, and a user with a scope acknowledges it in Telegram";
    }

    public static async Task<string?> ApproveFixAsync(ConsistencyWorld world)
    {
        var telegram = await world.ConnectTelegramAsync();
        var message = await telegram.ReceiveAsync(TelegramRig.Admin, Crash);
        message = await telegram.WaitForButtonsAsync(message, ReviewFix, Silence);

        var plan = await telegram.PressAsync(message, ReviewFix, TelegramRig.PlanHeading);
        await telegram.PressAsync(plan, "Approve", "Done: ");

        await world.Rig.WaitForIncidentAsync(Target, incident => incident.State is IncidentState.Resolved);
        return "the administrator approves the fix in Telegram";
    }

    /// <summary>The key's owner may be the one who approves, so no channel may call the request theirs.</summary>
    public static async Task<string?> RequestWithApiKeyAsync(ConsistencyWorld world)
    {
        const string requester = "the API key “deploy” of admin";
        var telegram = await world.ConnectTelegramAsync();
        var key = new
        {
            name = "deploy",
            role = "operator",
            ceiling = "yellow",
        };
        var secret = await ApiKeyTests.AddAsync(telegram.Server, await world.GetTokenAsync("admin"), key);
        var (status, answer) = await world.Rig.Tools.CallAsync("stop_container", new { guest = 101 }, bearer: secret);
        Assert.True(status is HttpStatusCode.Accepted, answer.ToString());

        var message = await telegram.ReceiveAsync(TelegramRig.Admin, "Approval needed: ");
        var plan = await telegram.PressAsync(message, "Review request", TelegramRig.PlanHeading);

        Assert.Contains(requester, message.Text, StringComparison.Ordinal);
        Assert.Contains(requester, plan.Text, StringComparison.Ordinal);
        await telegram.PressAsync(plan, "Deny", "Denied");
        await telegram.WaitForButtonsAsync(message);
        return "an API key requests the stop of dns (101), and the administrator denies it in Telegram";
    }

    /// <summary>No chat keeps a button that no longer applies.</summary>
    public static IEnumerable<string> Check(ConsistencyWorld world, List<JsonElement> problems, List<string> texts)
    {
        var messages = world.TelegramMessages;
        texts.AddRange(messages.Select(message => message.Text));
        var alerted = problems.FindAll(problem => problem.GetText("alertId") is not null);
        var canAcknowledge = alerted.Exists(problem => problem.GetText("acknowledgedBy") is null);
        return from message in messages
            from label in message.Buttons.Keys
            where alerted.Count == 0 || (label is Acknowledge && !canAcknowledge)
            select $"Telegram still offers {label} for: {message.Text}";
    }
}
