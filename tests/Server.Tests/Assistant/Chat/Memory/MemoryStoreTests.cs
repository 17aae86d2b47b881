using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class MemoryStoreTests
{
    [Fact]
    public async Task Each_tier_expires_after_its_retention_and_facts_never_expire()
    {
        using var rig = await MemoryRig.StartAsync();
        foreach (var tier in Enum.GetValues<MemoryTier>())
        {
            await rig.AddAsync($"Something {tier}", tier);
        }

        await rig.AddAsync("A proposal", proposed: true);

        rig.Time.Advance(TimeSpan.FromDays(6));
        Assert.Equal(4, (await rig.ListTextsAsync()).Count());
        rig.Time.Advance(TimeSpan.FromDays(2));
        Assert.Equal(["A proposal", "Something Semantic", "Something Episodic"], await rig.ListTextsAsync());
        rig.Time.Advance(TimeSpan.FromDays(23));
        Assert.Equal(["Something Semantic"], await rig.ListTextsAsync());
        await rig.Store.ExpireAsync(MemoryRig.CancellationToken);
        rig.Time.Advance(TimeSpan.FromDays(3_000));
        Assert.Equal(["Something Semantic"], await rig.ListTextsAsync());
        Assert.Single(await rig.Store.GetWithoutEmbeddingAsync(10, MemoryRig.CancellationToken));
    }

    [Fact]
    public async Task At_the_limit_a_new_fact_is_refused_and_the_oldest_episode_is_evicted()
    {
        using var rig = await MemoryRig.StartAsync();
        for (var i = 0; i < MemoryStore.MaxPerTier; i++)
        {
            await rig.AddAsync($"Fact {i}");
            await rig.AddAsync($"Episode {i}", MemoryTier.Episodic);
        }

        Assert.Contains(
            "Delete some first",
            (await Assert.ThrowsAsync<MemoryRefusedException>(() => rig.AddAsync("One more"))).Message,
            StringComparison.Ordinal
        );
        await rig.AddAsync("One more", MemoryTier.Episodic);
        await rig.AddAsync("Hers", userName: "bea");

        var episodes = await rig.Store.ListAsync("tom", MemoryTier.Episodic, 2_000, MemoryRig.CancellationToken);
        Assert.Equal(MemoryStore.MaxPerTier, episodes.Count);
        Assert.DoesNotContain(episodes, d => d.Text == "Episode 0");
    }

    [Fact]
    public async Task Repeating_a_proposed_fact_accepts_it_without_a_duplicate()
    {
        using var rig = await MemoryRig.StartAsync();
        var first = await rig.AddAsync("Backups go to tank", proposed: true);

        var duplicate = await rig.AddAsync("backups go to TANK");

        Assert.Equal(
            (first.Id, false, false, null),
            (duplicate.Id, duplicate.Proposed, duplicate.Tainted, duplicate.ExpiresAt)
        );
        Assert.Single(await rig.ListTextsAsync());
    }

    [Fact]
    public async Task A_deleted_memory_can_be_restored_for_one_day()
    {
        using var rig = await MemoryRig.StartAsync();
        var id = (await rig.AddAsync("The nas stands in the cellar")).Id;
        Assert.True(await rig.Store.DeleteAsync("tom", id, MemoryRig.CancellationToken));
        Assert.Empty(await rig.ListTextsAsync());

        rig.Time.Advance(TimeSpan.FromHours(23));
        await rig.Store.ExpireAsync(MemoryRig.CancellationToken);
        Assert.True(await rig.Store.RestoreAsync("tom", id, MemoryRig.CancellationToken));
        Assert.Single(await rig.ListTextsAsync());

        Assert.True(await rig.Store.DeleteAsync("tom", id, MemoryRig.CancellationToken));
        rig.Time.Advance(TimeSpan.FromHours(25));
        Assert.False(await rig.Store.RestoreAsync("tom", id, MemoryRig.CancellationToken));
    }

    [Theory]
    [InlineData("The password of nas is hunter2")]
    [InlineData("my wifi passphrase: correct horse battery staple")]
    [InlineData("api_key=abcdefgh12345678")]
    [InlineData("wifi-secret: the eagle has landed")]
    [InlineData("the root password was changed to Sommer2026!")]
    [InlineData("The alarm pin is 4711")]
    [InlineData("Token for the API is 5a8c1bb0-22a1-4c4f-9d0e-2f0c7ab1f9d2")]
    [InlineData("use ghp_abcdefghijklmnopqrstuvwx0123456789 for GitHub")]
    [InlineData("-----BEGIN OPENSSH PRIVATE KEY----- b3BlbnNzaC1r")]
    [InlineData("it is AbCdEfGh1234567890ijklmnopqrstuvwx")]
    public void Secrets_are_detected_and_redacted(string text)
    {
        Assert.True(MemorySecretFilter.ContainsSecret(text));
        Assert.False(
            MemorySecretFilter.ContainsSecret(MemorySecretFilter.Redact(text)),
            MemorySecretFilter.Redact(text)
        );
    }

    [Theory]
    [InlineData("Our passwords are in Vaultwarden")]
    [InlineData("The password of the router is kept in the safe")]
    [InlineData("Tokens expire after 30 days")]
    [InlineData("The key to the rack hangs behind the kitchen door")]
    [InlineData("nas has the address 10.0.0.12 and the MAC BC:24:11:5A:00:12")]
    [InlineData("vm-102-disk-0 on local-zfs is the one with the photographs")]
    [InlineData("The secret of good coffee is fresh beans")]
    public void Text_that_only_mentions_secrets_is_not_flagged(string text) =>
        Assert.False(MemorySecretFilter.ContainsSecret(text), MemorySecretFilter.Redact(text));
}
