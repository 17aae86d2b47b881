using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>The largest messages against each service's documented limits.</summary>
public sealed class ChannelLimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>A message of the maximum length that consists of one repeated character.</summary>
    internal static OutboundMessage CreateLongMessage(string character) =>
        new(
            "1",
            new()
            {
                Thread = new('t', 100),
                Kind = NotificationKind.Problem,
                Severity = Severity.Critical,
                Title = string.Concat(Enumerable.Repeat(character, 300)),
                Text = string.Concat(Enumerable.Repeat(character, 2_000)),
                At = DateTimeOffset.UnixEpoch,
            },
            new($"https://jarvis.lan/problems/{new string('i', 250)}")
        );

    [Theory]
    [InlineData("_")]
    [InlineData("😀")]
    public async Task Discord_gets_its_user_agent_and_at_most_2000_characters_with_the_link(string character)
    {
        await using var discord = await FakeWebhookServer.StartAsync();
        using var http = new ChannelHttpClient(TestHttpClients.Factory);
        var message = CreateLongMessage(character);

        await new DiscordChannel(http).SendAsync(message, CreateValues("url", $"{discord.Address}hook"), Cancellation);

        var request = Assert.Single(discord.Requests);
        var content = $"{request.Body!["content"]}";
        Assert.InRange(content.Length, 1_900, 2_000);
        Assert.EndsWith($"…\n<{message.Link}>", content, StringComparison.Ordinal);
        Assert.DoesNotContain('\uFFFD', content);
        Assert.Matches(@"^DiscordBot \(.+, [\d.]+\)$", $"{request.Headers.UserAgent}");
    }

    [Fact]
    public async Task Discord_posts_and_edits_in_a_thread()
    {
        await using var discord = await FakeWebhookServer.StartAsync();
        using var http = new ChannelHttpClient(TestHttpClients.Factory);
        var channel = new DiscordChannel(http);
        var values = CreateValues("url", $"{discord.Address}hook?thread_id=42");
        Assert.Null(channel.Validate(values));
        Assert.NotNull(channel.Validate(CreateValues("url", $"{discord.Address}hook?wait=false")));

        await channel.SendAsync(CreateLongMessage("a"), values, Cancellation);
        await channel.SendAsync(
            CreateLongMessage("a") with
            {
                IsEdit = true,
                PreviousMessageId = "7",
            },
            values,
            Cancellation
        );

        Assert.Equal(
            ["/hook?wait=true&thread_id=42", "/hook/messages/7?thread_id=42"],
            discord.Requests.Select(r => r.Path)
        );
    }

    [Fact]
    public async Task A_push_message_is_shortened_to_what_every_push_service_accepts()
    {
        await using var push = await ExternalReceiver.StartAsync("push");
        using var folder = new TestFolder();
        using var http = new ChannelHttpClient(TestHttpClients.Factory);
        var channel = new BrowserPushChannel(http, new(new(new SecretProtector(folder.File("data")))));
        var values = new Dictionary<string, string>
        {
            ["endpoint"] = $"http://127.0.0.1:{push.Port}/push/abc",
            ["p256dh"] = push.Ready.GetProperty("p256dh").GetString()!,
            ["auth"] = push.Ready.GetProperty("auth").GetString()!,
        };

        // The receiver rejects a body of more than 4,096 bytes.
        var receipt = await channel.SendAsync(CreateLongMessage("ж"), new(values), Cancellation);

        Assert.Equal("Accepted by 127.0.0.1", receipt.Response);
    }

    private static ChannelValues CreateValues(string field, string value) =>
        new(new Dictionary<string, string> { [field] = value });
}
