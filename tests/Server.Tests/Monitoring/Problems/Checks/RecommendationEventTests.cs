using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class RecommendationEventTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("finding.new")]
    [InlineData("finding.changed")]
    public async Task A_user_with_a_scope_gets_the_event_of_their_guest_without_data_that_names_another(string type)
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var guests = rig.Clusters.Only!.Current.View.Guests;
        var own = guests.First(guest => guest.Pool is "prod");
        var hidden = guests.First(guest => guest.Pool is not "prod");
        var recommendation = new Recommendation
        {
            Id = "copy",
            Kind = "example",
            Cluster = "lab1",
            Target = own.Ref,
            Summary = $"{own.DisplayName} is a copy.",
            Evidence = [new("same IP address as", hidden.DisplayName)],
            Rank = 1,
            State = RecommendationState.New,
            FoundAt = rig.Server.Time.GetUtcNow(),
        };
        var events = rig.Server.Services.GetRequiredService<EventLog>();
        await events.AppendAsync(
            new()
            {
                Type = type,
                Severity = Severity.Info,
                Source = Source.Monitor,
                Cluster = recommendation.Cluster,
                Target = recommendation.Target,
                Summary = recommendation.Summary,
                Data = JsonSerializer.SerializeToElement(recommendation, MonitoringJson.Default.Recommendation),
            },
            Cancellation
        );
        Assert.Contains(hidden.DisplayName, $"{(await ReadAsync()).Data}", StringComparison.Ordinal);

        using var scope = AmbientScope.Enter(new() { Pools = ["prod"] });
        var scoped = await ReadAsync();

        Assert.Equal(recommendation.Summary, scoped.Summary);
        Assert.Null(scoped.Data);

        async Task<NewEvent> ReadAsync() =>
            Assert.Single((await events.ReadAsync(new() { Type = type }, Cancellation)).Items).Event;
    }
}
