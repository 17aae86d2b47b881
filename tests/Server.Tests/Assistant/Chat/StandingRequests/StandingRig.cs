using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>A server with a simulated cluster, a fake model and one shared notification channel.</summary>
internal sealed class StandingRig(LlmRig chat, FakeWebhookServer phone) : IAsyncDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(10);

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public LlmRig Chat => chat;

    public ToolRig Tools => chat.Tools;

    public TestClock Time => Tools.Cluster.Server.Time;

    public IReadOnlyList<string> Notifications =>
        [.. phone.Requests.Select(r => $"{r.Body!["title"]} | {r.Body["text"]}")];

    public static async Task<StandingRig> StartAsync(params (string Key, string Value)[] settings)
    {
        var phone = await FakeWebhookServer.StartAsync();
        var rig = new StandingRig(
            await LlmRig.StartAsync(WorkerGroups.Notifications, [("Auth:AccessMinutes", "60"), .. settings]),
            phone
        );
        var channel = new
        {
            kind = "webhook",
            name = "Phone",
            values = new { url = phone.Address },
        };
        await rig.Tools.SendAsync(JsonSerializer.Serialize(channel), path: "/api/notifications/channels");
        return rig;
    }

    public T Get<T>()
        where T : notnull => Tools.Cluster.Server.Services.GetRequiredService<T>();

    public Task<string> FaultAsync(string kind, string target, params (string Name, string Value)[] parameters) =>
        Tools
            .Cluster.Simulators[0]
            .AddFaultAsync(kind, target, parameters.ToDictionary(p => p.Name, p => p.Value), Cancellation);

    /// <summary>Sends a message from Berlin, and returns the answer's text.</summary>
    public async Task<string> SayAsync(string message)
    {
        var body = JsonSerializer.Serialize(new { message, timeZone = "Europe/Berlin" });
        var (status, answer) = await Tools.SendAsync(body, path: "/api/chat");
        Assert.Equal(HttpStatusCode.OK, status);
        return answer.GetProperty("text").GetString()!;
    }

    public async Task<long> SetAsync(object args, string? bearer = null) =>
        (await Tools.ReadAsync("set_standing_request", args, bearer)).GetProperty("id").GetInt64();

    public async Task<string> AddBobAsync(AccessScope? scope = null)
    {
        await Get<UserService>()
            .AddAsync("bob", AccountRole.Operator, TestServer.Password, "admin", scope, Cancellation);
        return (await Tools.Cluster.Server.SignInAsync("bob")).Access;
    }

    public Task RunForAsync(int minutes) => Time.RunForAsync(TimeSpan.FromMinutes(minutes), Step);

    public Task<List<StandingRequest>> ListAsync() => Get<StandingRequestStore>().ListAsync(Cancellation);

    /// <summary>Advances the clock until every request has ended, and returns the last line of the user's conversation.</summary>
    public async Task<ChatLine> WaitForEndAsync(string user = "admin")
    {
        for (var steps = 0; (await ListAsync()).Count > 0; steps++)
        {
            Assert.True(steps < 120, $"A request is still open: {JsonSerializer.Serialize(await ListAsync())}");
            await Time.StepAsync(Step);
        }

        return (await ReadConversationAsync(user))[^1];
    }

    /// <summary>Returns the user's newest conversation.</summary>
    public async Task<IReadOnlyList<ChatLine>> ReadConversationAsync(string user = "admin")
    {
        var store = Get<ConversationStore>();
        var newest = (await store.ListAsync(user, null, Cancellation))[0];
        return (await store.GetLinesAsync(user, newest.Id, all: true, Cancellation))!;
    }

    public Task WaitForNotificationsAsync(string text, int count = 1) =>
        Time.RunUntilAsync(
            () => Notifications.Count(n => n.Contains(text, StringComparison.Ordinal)) == count,
            Step,
            () => $"Not {count} with “{text}”: {string.Join('\n', Notifications)}"
        );

    public async ValueTask DisposeAsync()
    {
        await chat.DisposeAsync();
        await phone.DisposeAsync();
    }
}
