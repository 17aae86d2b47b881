using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class GuestFactsCacheTests
{
    private static readonly GuestView Running = Lab.Clusters[0].Guests[0] with { Status = GuestStatus.Running };
    private readonly GuestFactsCache _cache = new();

    [Fact]
    public void The_guests_of_one_snapshot_are_converted_once()
    {
        GuestView[] guests = [Running];

        Assert.Same(_cache.Get(guests), _cache.Get(guests));
    }

    [Fact]
    public void A_new_snapshot_does_not_return_earlier_facts()
    {
        Assert.Equal("running", Assert.Single(_cache.Get([Running])).Status);
        Assert.Equal("stopped", Assert.Single(_cache.Get([Running with { Status = GuestStatus.Stopped }])).Status);
    }

    [Fact]
    public void Missing_guests_are_left_out()
    {
        var facts = _cache.Get([Running with { Vmid = 200, Missing = true }, Running with { Vmid = 201 }]);

        Assert.Equal(201, Assert.Single(facts).Vmid);
    }
}
