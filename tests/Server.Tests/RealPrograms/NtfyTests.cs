using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.RealPrograms;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class NtfyTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_server_delivers_an_alert_its_update_and_the_largest_messages()
    {
        var program = ExternalProgram.FindOrSkip("ntfy", "ntfy");
        using var folder = new TestFolder();
        var port = Loopback.FreePort();
        // Its own file, because the machine's could name an upstream server or Firebase.
        var config = folder.File("server.yml");
        await File.WriteAllTextAsync(config, $"listen-http: \"127.0.0.1:{port}\"\n", Cancellation);
        await using var server = await ExternalProgram.StartServerAsync(program, port, "serve", "--config", config);
        using var http = new ChannelHttpClient(TestHttpClients.Factory);
        var url = $"http://127.0.0.1:{port}";
        var values = new ChannelValues(new Dictionary<string, string> { ["url"] = url, ["topic"] = "lab" });
        var ntfyChannel = new NtfyChannel(http);
        var large = ChannelLimitTests.CreateLongMessage("界");
        var alert = large with
        {
            Notification = large.Notification with
            {
                Thread = "alert 7",
                Title = "Büro <b> @everyone",
                Text = "Exit code 137",
            },
        };

        await ntfyChannel.SendAsync(alert, values, Cancellation);
        await ntfyChannel.SendAsync(
            alert with
            {
                Notification = alert.Notification with { IsResolved = true },
            },
            values,
            Cancellation
        );
        await ntfyChannel.SendAsync(large, values, Cancellation);
        await ntfyChannel.SendAsync(ChannelLimitTests.CreateLongMessage("ж"), values, Cancellation);

        var messages = (await http.Client.GetStringAsync(new Uri($"{url}/lab/json?poll=1"), Cancellation))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line))
            .ToList();
        Assert.Equal(4, messages.Count);
        Assert.Equal(["Critical: Büro <b> @everyone", "Resolved: Büro <b> @everyone"], Get("title").Take(2));
        Assert.Equal(["5", "2"], Get("priority").Take(2));
        Assert.Equal(["alert-7", "alert-7"], Get("sequence_id").Take(2));
        Assert.Equal($"Exit code 137\n{alert.Link}", Get("message").First());
        Assert.All(Get("click"), click => Assert.Equal($"{alert.Link}", click));
        Assert.All(Get("message").Skip(2), text => Assert.EndsWith($"…\n{alert.Link}", text, StringComparison.Ordinal));

        IEnumerable<string> Get(string field) => messages.Select(m => m.GetProperty(field).ToString());
    }
}
