using Jarvis.Simulator.Frigate;
using Jarvis.Simulator.HomeAssistant;
using static System.Net.Http.HttpMethod;
using static System.Net.HttpStatusCode;

namespace Jarvis.Server.Tests.Integrations.Home;

/// <summary>The Test buttons of Home Assistant and Frigate.</summary>
[WithWorkers(WorkerGroups.Home)]
public sealed class SavedConnectionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_test_of_Home_Assistant_uses_the_saved_token_and_reports_an_outage()
    {
        const string Test = "/api/home/connection/test";
        await using var server = await TestServer.StartAsync();
        var admin = await AdminSession.SignInAsync(server);
        await admin.SendAsync(Post, Test, expected: Conflict);
        await using (var home = await HomeAssistantHost.StartAsync(new(), server.Time, Cancellation))
        {
            await admin.SendAsync(Put, "/api/home/connection", new { address = home.Address, token = home.Token });

            var summary = (await admin.SendAsync(Post, Test)).GetProperty("summary").GetString();

            Assert.EndsWith("accepted the token.", summary, StringComparison.Ordinal);
        }

        var cause = await admin.GetErrorAsync(Post, Test, null, UnprocessableEntity);
        Assert.Contains("cannot be reached", cause, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_test_of_Frigate_uses_the_saved_address_and_reports_an_outage()
    {
        const string Nvr = "/api/cameras/settings/nvr";
        await using var server = await TestServer.StartAsync();
        var token = (await server.SignInAsync()).Access;
        var admin = new AdminSession(server, token);
        await admin.SendAsync(Post, $"{Nvr}/test", expected: Conflict);
        await using (
            var frigate = await FrigateHost.StartAsync(
                new() { DisableGeneratedVisitors = true },
                server.Time,
                Cancellation
            )
        )
        {
            using var saved = await server.SendAsync(Put, Nvr, new { address = frigate.Address }, token);

            Assert.Equal(
                "Frigate responded.",
                (await admin.SendAsync(Post, $"{Nvr}/test")).GetProperty("summary").GetString()
            );
        }

        await admin.SendAsync(Post, $"{Nvr}/test", expected: UnprocessableEntity);
    }
}
