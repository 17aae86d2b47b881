using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Server.Messaging.TelegramRig;

namespace Jarvis.Server.Tests.Server.Messaging;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class TelegramLinkTests
{
    private const string Settings = "/api/messenger/settings";
    private const string Code = "/api/messenger/link/code";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_chat_is_off_until_an_administrator_turns_it_on_and_access_needs_a_recent_sign_in()
    {
        await using var rig = await NotificationRig.StartAsync();
        var server = rig.Server;
        await using var api = await FakeBotApi.StartAsync(server.Time);
        var channelId = await rig.AddChannelAsync(
            "telegram",
            "Phone",
            new
            {
                token = FakeBotApi.Token,
                chat = "1001",
                server = api.Address,
            }
        );
        var revokedId = await rig.AddChannelAsync(
            "telegram",
            "Old",
            new
            {
                token = $"{FakeBotApi.Token}x",
                chat = "1001",
                server = api.Address,
            }
        );
        var on = new { enabled = true, channelId };

        await AssertRefusedAsync(HttpMethod.Post, Code, new { }, HttpStatusCode.Conflict, "MESSENGER_OFF");
        await AssertRefusedAsync(
            HttpMethod.Put,
            Settings,
            new { enabled = true },
            HttpStatusCode.BadRequest,
            "MESSENGER_CHANNEL"
        );
        await AssertRefusedAsync(
            HttpMethod.Put,
            Settings,
            on with
            {
                channelId = revokedId,
            },
            HttpStatusCode.UnprocessableEntity,
            "MESSENGER_REFUSED"
        );
        Assert.Empty(api.GetCallTimes("getUpdates"));
        await SaveAsync(on);

        server.Time.Advance(TimeSpan.FromMinutes(11));
        await AssertRefusedAsync(HttpMethod.Post, Code, new { }, HttpStatusCode.Forbidden, "PASSWORD_NEEDED");
        await AssertRefusedAsync(
            HttpMethod.Put,
            Settings,
            new
            {
                enabled = true,
                channelId,
                allowRedApprovals = true,
            },
            HttpStatusCode.Forbidden,
            "PASSWORD_NEEDED"
        );
        await SaveAsync(new { enabled = false });
        await AssertRefusedAsync(HttpMethod.Put, Settings, on, HttpStatusCode.Forbidden, "PASSWORD_NEEDED");

        async Task SaveAsync(object body)
        {
            using var response = await server.SendAsync(HttpMethod.Put, Settings, body, rig.AdminToken);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        }

        async Task AssertRefusedAsync(HttpMethod method, string path, object body, HttpStatusCode status, string code)
        {
            using var response = await server.SendAsync(method, path, body, rig.AdminToken);
            await ProblemResponse.AssertAsync(status, code, response);
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_code_links_one_private_chat_once_within_ten_minutes()
    {
        await using var rig = await StartAsync();
        await rig.Server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);

        var expired = await rig.CreateCodeAsync("olga");
        await rig.Lab.AdvanceAsync(TimeSpan.FromMinutes(11), step: 30);
        rig.Api.Send(Stranger, $"/start {expired}");
        await rig.WaitUntilHandledAsync();
        var replaced = await rig.CreateCodeAsync("olga");
        var code = await rig.CreateCodeAsync("olga");
        rig.Api.Send(Stranger, $"/start {replaced}");
        rig.Api.Send(Stranger, $"/start {code}", message =>
            message["chat"] = new JsonObject { ["id"] = -5, ["type"] = "group" }
        );
        await rig.AskAsync(Olga, code.ToLowerInvariant(), "Linked to the Jarvis account olga.");
        rig.Api.Send(Stranger, $"/start {code}");
        await rig.WaitUntilHandledAsync();

        Assert.Equal(["admin 1001 True", "olga 1002 False"], await ListLinksAsync(rig));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_link_ends_on_request_and_with_the_password_the_account_or_the_bot()
    {
        await using var rig = await StartAsync();
        await rig.AddOlgaAsync();
        var accounts = rig.Server.Services.GetRequiredService<AccountStore>();
        Func<Task>[] endings =
        [
            () => rig.AskAsync(Olga, "/unlink", "Unlinked this chat"),
            async () =>
            {
                var token = (await rig.Server.SignInAsync("olga")).Access;
                using var response = await rig.Server.SendAsync(HttpMethod.Delete, "/api/messenger/link", token);
            },
            () => rig.Lab.SendAsync(HttpMethod.Delete, "/api/messenger/links/olga", expected: HttpStatusCode.NoContent),
            async () =>
            {
                await rig.Lab.AdvanceAsync(TimeSpan.FromSeconds(1));
                var hash = (await accounts.FindAccountAsync("olga", Cancellation))!.PasswordHash;
                await accounts.UpdateAsync("olga", null, (hash, rig.Lab.Now), scope: null, Cancellation);
            },
            async () =>
            {
                await accounts.RemoveAsync("olga", Cancellation);
                await rig.Server.AddAccountAsync("olga", AccountRole.Admin, TestServer.Password);
            },
        ];
        foreach (var end in endings)
        {
            await end();
            rig.Api.Send(Olga, "/help");
            await rig.WaitUntilHandledAsync();
            Assert.Equal(["admin 1001 True"], await ListLinksAsync(rig));
            Assert.DoesNotContain(rig.Api.Messages, m =>
                m.Text.StartsWith("This chat is linked", StringComparison.Ordinal)
            );
            await rig.LinkAsync("olga", Olga);
        }

        await using var otherServer = await FakeBotApi.StartAsync(rig.Server.Time);
        await rig.Lab.SendAsync(
            HttpMethod.Put,
            $"/api/notifications/channels/{rig.ChannelId}",
            CreateChannel(otherServer.Address)
        );
        rig.Api.Send(Admin, "start spare");
        await rig.Lab.AdvanceAsync(TimeSpan.FromMinutes(1), step: 5);
        var settings = await rig.Lab.SendAsync(HttpMethod.Get, Settings);
        Assert.Contains("another bot or server", settings.GetProperty("error").GetString(), StringComparison.Ordinal);
        Assert.Empty(otherServer.GetCallTimes("getUpdates"));
        Assert.Empty(rig.GetRuns());

        await rig.SaveSettingsAsync(enabled: true, allowRedApprovals: false);
        Assert.Empty(await ListLinksAsync(rig));
        await rig.SaveSettingsAsync(enabled: false, allowRedApprovals: false);
    }

    private static async Task<List<string>> ListLinksAsync(TelegramRig rig) =>
        [
            .. from link in (await rig.Lab.SendAsync(HttpMethod.Get, "/api/messenger/links")).EnumerateArray()
            select $"{link.GetProperty("user")} {link.GetProperty("chatId")} {link.GetProperty("getsNotifications")}",
        ];
}
