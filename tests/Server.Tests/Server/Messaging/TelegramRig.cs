using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Messaging;

/// <summary>
/// The server with a simulated cluster and the stand-in for Telegram. The chat is on, the administrator is linked, and the
/// notification channel sends to the administrator's chat. Fixes wait for approval.
/// </summary>
internal sealed class TelegramRig(RemediationRig lab, FakeBotApi api) : IAsyncDisposable
{
    public const long Admin = 1001;
    public const long Olga = 1002;
    public const long Stranger = 6666;
    public const string PlanHeading = "Approval needed (";

    /// <summary>The messages that <see cref="ReceiveAsync"/> has returned.</summary>
    private readonly HashSet<int> _received = [];

    public RemediationRig Lab => lab;

    public FakeBotApi Api => api;

    public TestServer Server => lab.Cluster.Server;

    public SafetyKernel Kernel => Server.Services.GetRequiredService<SafetyKernel>();

    public long ChannelId { get; private set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<TelegramRig> StartAsync(bool allowRedApprovals = true)
    {
        var lab = await RemediationRig.StartAsync(
            level: 2,
            settings: [("Auth:AccessMinutes", "60")],
            workers: WorkerGroups.Assistant
        );
        await lab.SendAsync(
            HttpMethod.Put,
            "/api/notifications/settings",
            new { address = "https://jarvis.example", groupSeconds = 0 }
        );
        return await ConnectAsync(lab, allowRedApprovals);
    }

    /// <summary>Adds Telegram to a running server. Disposing the result also disposes <paramref name="lab"/>.</summary>
    public static async Task<TelegramRig> ConnectAsync(RemediationRig lab, bool allowRedApprovals)
    {
        var rig = new TelegramRig(lab, await FakeBotApi.StartAsync(lab.Cluster.Server.Time));
        var view = await lab.SendAsync(HttpMethod.Post, "/api/notifications/channels", CreateChannel(rig.Api.Address));
        var channel = view.GetProperty("channels").EnumerateArray().Single(IsTelegram);
        rig.ChannelId = channel.GetProperty("id").GetInt64();
        await rig.SaveSettingsAsync(enabled: true, allowRedApprovals);
        await rig.LinkAsync("admin", Admin);
        return rig;

        static bool IsTelegram(JsonElement item) => item.GetProperty("kind").GetString() is "telegram";
    }

    public static object CreateChannel(string server, string token = FakeBotApi.Token, long chat = Admin) =>
        new
        {
            kind = "telegram",
            name = chat == Admin ? "Phone" : $"Phone {chat}",
            values = new
            {
                token,
                chat = $"{chat}",
                server,
            },
        };

    public Task SaveSettingsAsync(bool enabled, bool allowRedApprovals) =>
        lab.SendAsync(
            HttpMethod.Put,
            "/api/messenger/settings",
            new
            {
                enabled,
                channelId = ChannelId,
                allowRedApprovals,
            }
        );

    public async Task<string> CreateCodeAsync(string user)
    {
        using var response = await Server.SendAsync(
            HttpMethod.Post,
            "/api/messenger/link/code",
            (await Server.SignInAsync(user)).Access
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("code").GetString()!;
    }

    public async Task LinkAsync(string user, long chat)
    {
        api.Send(chat, $"/start {await CreateCodeAsync(user)}");

        // In small steps, or the code would expire on the fake clock while a busy machine makes the first request.
        await ReceiveAsync(chat, $"Linked to the Jarvis account {user}.", step: 0.1);
    }

    /// <summary>Adds the operator olga, and links her account.</summary>
    public async Task AddOlgaAsync()
    {
        await Server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
        await LinkAsync("olga", Olga);
    }

    public async Task ChangeOlgaAsync(AccountRole role, AccessScope? scope = null)
    {
        var accounts = Server.Services.GetRequiredService<AccountStore>();
        var olga = await accounts.FindAccountAsync("olga", Cancellation);
        await accounts.SaveAsync(olga! with { Role = role, Scope = scope }, Cancellation);
    }

    /// <summary>Sends a message, and waits for a reply that contains the expected text.</summary>
    public Task<BotMessage> AskAsync(long chat, string text, string expected)
    {
        api.Send(chat, text);
        return ReceiveAsync(chat, expected);
    }

    public Task<BotMessage> PressAsync(BotMessage message, string label, string expected)
    {
        api.Press(message.ChatId, message.Id, message.GetData(label));
        return ReceiveAsync(message.ChatId, expected);
    }

    /// <summary>Waits for a message with this text that no earlier call has returned.</summary>
    public async Task<BotMessage> ReceiveAsync(long chat, string expected, double step = 1)
    {
        try
        {
            await lab.WaitUntilAsync(() => Find() is not null, $"a message with “{expected}”", step);
        }
        finally
        {
            if (Find() is null)
            {
                TestContext.Current.TestOutputHelper?.WriteLine(string.Join("\n", api.Messages.Select(m => m.Text)));
            }
        }

        var message = Find()!;
        _received.Add(message.Id);
        return message;

        BotMessage? Find() =>
            api.Messages.FirstOrDefault(m =>
                m.ChatId == chat && !_received.Contains(m.Id) && m.Text.Contains(expected, StringComparison.Ordinal)
            );
    }

    /// <summary>Waits until the message has exactly these buttons, and returns it.</summary>
    public async Task<BotMessage> WaitForButtonsAsync(BotMessage message, params string[] labels)
    {
        await lab.WaitUntilAsync(
            () => GetCurrent().Buttons.Keys.SequenceEqual(labels),
            $"the buttons [{string.Join(", ", labels)}]"
        );
        return GetCurrent();

        BotMessage GetCurrent() => api.Messages.Single(m => m.Id == message.Id);
    }

    public Task WaitUntilHandledAsync() => lab.WaitUntilAsync(() => api.IsDrained, "the confirmation of all updates");

    /// <summary>Requests a call over REST, and opens its plan from the notification.</summary>
    public async Task<BotMessage> RequestInDashboardAsync(string tool, object args)
    {
        var (status, answer) = await lab.Tools.CallAsync(tool, args);
        Assert.True(status is HttpStatusCode.Accepted, answer.ToString());
        return await PressAsync(await ReceiveAsync(Admin, "Approval needed: "), "Review request", PlanHeading);
    }

    /// <summary>Returns the calls that the gate has started, other than reads.</summary>
    public IReadOnlyList<AuditRow> GetRuns() =>
        [.. Kernel.Audit.Read(limit: 500).Where(row => row is { Part: AuditPart.Intent, Tier: > Tier.Green })];

    public async ValueTask DisposeAsync()
    {
        try
        {
            Assert.DoesNotContain(Server.Log.All, line =>
                line.Contains(FakeBotApi.TokenSecret, StringComparison.Ordinal)
            );
            Assert.DoesNotContain(api.Messages, message => message.HasLinkPreview || message.ChatId == Stranger);
        }
        finally
        {
            await lab.DisposeAsync();
            await api.DisposeAsync();
        }
    }
}
