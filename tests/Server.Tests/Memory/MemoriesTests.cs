using Jarvis.Server.Memory;

namespace Jarvis.Server.Tests.Memory;

public sealed class MemoriesTests
{
    [Fact]
    public async Task Each_kind_is_forgotten_in_its_time_and_facts_never()
    {
        using var rig = await MemoryRig.StartAsync();
        foreach (var tier in Enum.GetValues<MemoryTier>())
        {
            await rig.AddAsync($"Something {tier}", tier);
        }

        await rig.AddAsync("A proposal", proposed: true);

        rig.Time.Advance(TimeSpan.FromDays(6));
        Assert.Equal(4, (await rig.TextsAsync()).Count());
        rig.Time.Advance(TimeSpan.FromDays(2));
        Assert.Equal(["A proposal", "Something Semantic", "Something Episodic"], await rig.TextsAsync());
        rig.Time.Advance(TimeSpan.FromDays(23));
        Assert.Equal(["Something Semantic"], await rig.TextsAsync());
        await rig.Memories.ExpireAsync(MemoryRig.Stop);
        rig.Time.Advance(TimeSpan.FromDays(3_000));
        Assert.Equal(["Something Semantic"], await rig.TextsAsync());
        Assert.Single(await rig.Memories.UnmeasuredAsync(10, MemoryRig.Stop));
    }

    [Fact]
    public async Task Facts_are_never_dropped_for_others_and_what_passes_anyway_is()
    {
        using var rig = await MemoryRig.StartAsync();
        for (var i = 0; i < Memories.MostPerTier; i++)
        {
            await rig.AddAsync($"Fact {i}");
            await rig.AddAsync($"Deed {i}", MemoryTier.Episodic);
        }

        Assert.Contains(
            "forget some first",
            (await Assert.ThrowsAsync<MemoryRefusedException>(() => rig.AddAsync("One more"))).Message,
            StringComparison.Ordinal
        );
        await rig.AddAsync("One more", MemoryTier.Episodic);
        await rig.AddAsync("Hers", person: "bea");

        var deeds = await rig.Memories.ListAsync("tom", MemoryTier.Episodic, 2_000, MemoryRig.Stop);
        Assert.Equal(Memories.MostPerTier, deeds.Count);
        Assert.DoesNotContain(deeds, d => d.Text == "Deed 0");
    }

    [Fact]
    public async Task What_is_said_twice_is_kept_once_and_a_proposal_said_by_its_person_is_accepted()
    {
        using var rig = await MemoryRig.StartAsync();
        var first = await rig.AddAsync("Backups go to tank", proposed: true);

        var again = await rig.AddAsync("backups go to TANK");

        Assert.Equal((first.Id, false, false, null), (again.Id, again.Proposed, again.Tainted, again.ExpiresAt));
        Assert.Single(await rig.TextsAsync());
    }

    [Fact]
    public async Task What_was_forgotten_can_be_had_back_for_a_day()
    {
        using var rig = await MemoryRig.StartAsync();
        var id = (await rig.AddAsync("The nas stands in the cellar")).Id;
        Assert.True(await rig.Memories.ForgetAsync("tom", id, MemoryRig.Stop));
        Assert.Empty(await rig.TextsAsync());

        rig.Time.Advance(TimeSpan.FromHours(23));
        await rig.Memories.ExpireAsync(MemoryRig.Stop);
        Assert.True(await rig.Memories.RestoreAsync("tom", id, MemoryRig.Stop));
        Assert.Single(await rig.TextsAsync());

        Assert.True(await rig.Memories.ForgetAsync("tom", id, MemoryRig.Stop));
        rig.Time.Advance(TimeSpan.FromHours(25));
        Assert.False(await rig.Memories.RestoreAsync("tom", id, MemoryRig.Stop));
    }

    [Theory]
    [InlineData("The password of nas is hunter2")]
    [InlineData("my wifi passphrase: correct horse battery staple")]
    [InlineData("api_key=abcdefgh12345678")]
    [InlineData("the root password was changed to Sommer2026!")]
    [InlineData("The alarm pin is 4711")]
    [InlineData("Token for the API is 5a8c1bb0-22a1-4c4f-9d0e-2f0c7ab1f9d2")]
    [InlineData("use ghp_abcdefghijklmnopqrstuvwx0123456789 for GitHub")]
    [InlineData("-----BEGIN OPENSSH PRIVATE KEY----- b3BlbnNzaC1r")]
    [InlineData("it is AbCdEfGh1234567890ijklmnopqrstuvwx")]
    public void A_secret_is_known_as_one(string text)
    {
        Assert.True(Sensitive.Holds(text));
        Assert.False(Sensitive.Holds(Sensitive.Blanked(text)), Sensitive.Blanked(text));
    }

    [Theory]
    [InlineData("Our passwords are in Vaultwarden")]
    [InlineData("The password of the router is kept in the safe")]
    [InlineData("Tokens expire after 30 days")]
    [InlineData("The key to the rack hangs behind the kitchen door")]
    [InlineData("nas has the address 10.0.0.12 and the MAC BC:24:11:5A:00:12")]
    [InlineData("vm-102-disk-0 on local-zfs is the one with the photographs")]
    [InlineData("The secret of good coffee is fresh beans")]
    public void What_only_speaks_of_secrets_is_none(string text) =>
        Assert.False(Sensitive.Holds(text), Sensitive.Blanked(text));
}
