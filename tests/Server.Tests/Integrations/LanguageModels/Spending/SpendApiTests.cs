using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

[WithWorkers(WorkerGroups.All)]
public sealed class SpendApiTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_API_returns_spending_and_the_remaining_budget()
    {
        await using var server = await TestServer.StartAsync();
        var ledger = server.Services.GetRequiredService<SpendLedger>();
        await ledger.SettleAsync(
            await ledger.ReserveAsync(new("s1", "Claude", "m"), 900_000, Cancellation),
            new(10, 0, 0, 5),
            250_000
        );
        var access = (await server.SignInAsync()).Access;
        using var answer = await server.SendAsync(HttpMethod.Get, "/api/spend", access);
        var body = await answer.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Equal(
            """{"today":250000,"thisMonth":250000,"dailyCap":2000000,"monthlyCap":30000000,"left":1750000,"priced":false,"lines":[{"day":"2026-06-01","session":"s1","provider":"Claude","model":"m","calls":1,"micros":250000,"input":10,"cacheRead":0,"cacheWrite":0,"output":5}]}""",
            body.GetRawText()
        );
        using var earlier = await server.SendAsync(HttpMethod.Get, "/api/spend?from=2026-05-01&to=2026-05-31", access);
        Assert.Empty(
            (await earlier.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("lines").EnumerateArray()
        );
        using var invalid = await server.SendAsync(HttpMethod.Get, "/api/spend?from=2026-05-31&to=2026-05-01", access);
        Assert.Equal(HttpStatusCode.BadRequest, invalid.StatusCode);
    }
}
