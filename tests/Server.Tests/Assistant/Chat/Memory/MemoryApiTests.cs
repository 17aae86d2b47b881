using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Tests a user's memories through the memory tools and the REST endpoints.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class MemoryApiTests
{
    private const string OtherPassword = "another password for tests";

    [Fact]
    [CoversTools("remember", "recall", "forget")]
    public async Task A_fact_can_be_saved_recalled_deleted_and_restored()
    {
        await using var rig = await ToolRig.StartAsync();

        var created = await rig.ReadAsync("remember", new { text = "The nas stands in the cellar." });
        Assert.False(created.GetProperty("proposed").GetBoolean());
        var id = created.GetProperty("id").GetInt64();
        Assert.Equal(
            "The nas stands in the cellar.",
            Assert.Single(await RecallAsync(rig, "where is the nas?")).GetProperty("text").GetString()
        );

        await rig.ReadAsync("forget", new { id });
        Assert.Empty(await RecallAsync(rig, "where is the nas?"));
        Assert.Empty((await rig.Cluster.RequestAsync("/api/memory")).GetProperty("items").EnumerateArray());
        Assert.Equal($"No memory has the ID {id}.", await rig.GetErrorAsync("forget", new { id }));

        await rig.ReadAsync("forget", new { id, undo = true });
        Assert.Single(await RecallAsync(rig, "everything"));
        Assert.Equal(
            "failed",
            (await rig.CallAsync("remember", new { text = "The password of nas is hunter2" }))
                .Answer.GetProperty("outcome")
                .GetString()
        );
    }

    [Fact]
    public async Task Deleting_an_account_deletes_its_conversations_and_memories()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("mira", AccountRole.Operator, OtherPassword);
        var mira = await rig.Cluster.Server.SignInAsync("mira", OtherPassword);
        Assert.Equal(
            HttpStatusCode.OK,
            (
                await rig.SendAsync(
                    JsonSerializer.Serialize(new { message = "remember that the nas stands in the cellar" }),
                    mira.Access,
                    "/api/chat"
                )
            ).Status
        );
        Assert.Single(
            (await rig.ReadAsync("recall", new { query = "the nas" }, mira.Access))
                .GetProperty("items")
                .EnumerateArray()
        );

        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", path: "/api/users/mira", method: HttpMethod.Delete)).Status
        );
        await rig.Cluster.Server.AddAccountAsync("mira", AccountRole.Operator, OtherPassword);

        mira = await rig.Cluster.Server.SignInAsync("mira", OtherPassword);
        foreach (var path in (string[])["/api/memory/export", "/api/memory?search=nas", "/api/chat/sessions"])
        {
            using var answer = await rig.WithClockAsync(
                rig.Cluster.Server.SendAsync(HttpMethod.Get, path, mira.Access)
            );
            var body = await answer.Content.ReadAsStringAsync(ToolRig.Cancellation);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            Assert.DoesNotContain("cellar", body, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Memories_can_be_listed_searched_edited_exported_and_deleted()
    {
        await using var rig = await ToolRig.StartAsync();
        var memoryStore = rig.Cluster.Server.Services.GetRequiredService<MemoryStore>();
        await memoryStore.AddAsync(
            new("admin", MemoryTier.Episodic, "Restart jellyfin: done.", "test"),
            ToolRig.Cancellation
        );
        var proposal = await memoryStore.AddAsync(
            new("admin", MemoryTier.Semantic, "Backups go to tank.", "test") { Proposed = true, Tainted = true },
            ToolRig.Cancellation
        );
        var path = $"/api/memory/{proposal.Id}";

        var page = await rig.Cluster.RequestAsync("/api/memory");
        Assert.Equal(["Backups go to tank.", "Restart jellyfin: done."], GetTexts(page));
        Assert.Equal(
            (1, 1, 0),
            (GetTierCount(page, "semantic"), GetTierCount(page, "episodic"), GetTierCount(page, "conversation"))
        );
        Assert.Equal(
            ["Restart jellyfin: done."],
            GetTexts(await rig.Cluster.RequestAsync("/api/memory?tier=episodic"))
        );
        Assert.Equal(
            "MEMORY_TIER",
            (await rig.SendAsync("", path: "/api/memory?tier=x", method: HttpMethod.Get))
                .Answer.GetProperty("code")
                .GetString()
        );
        // A search does not return proposals.
        Assert.Empty(GetTexts(await rig.Cluster.RequestAsync("/api/memory?search=backups")));

        Assert.Equal(HttpStatusCode.NoContent, (await rig.SendAsync("", path: $"{path}/accept")).Status);
        Assert.Equal(["Backups go to tank."], GetTexts(await rig.Cluster.RequestAsync("/api/memory?search=backups")));
        var (status, edited) = await rig.SendAsync(
            """{"text":"Backups go to the vault."}""",
            path: path,
            method: HttpMethod.Patch
        );
        Assert.Equal(
            (HttpStatusCode.OK, "Backups go to the vault.", true),
            (status, edited.GetProperty("text").GetString(), edited.GetProperty("tainted").GetBoolean())
        );
        Assert.Equal(
            ["Backups go to the vault."],
            GetTexts(await rig.Cluster.RequestAsync("/api/memory?search=vault"))
        );
        Assert.Equal(
            "MEMORY_TEXT",
            (await rig.SendAsync("""{"text":"the password is hunter2"}""", path: path, method: HttpMethod.Patch))
                .Answer.GetProperty("code")
                .GetString()
        );
        Assert.Equal(
            "MEMORY_TEXT",
            (await rig.SendAsync("""{"text":" "}""", path: path, method: HttpMethod.Patch))
                .Answer.GetProperty("code")
                .GetString()
        );

        Assert.Equal(HttpStatusCode.NoContent, (await rig.SendAsync("", path: path, method: HttpMethod.Delete)).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await rig.SendAsync("", path: path, method: HttpMethod.Delete)).Status);
        Assert.Equal(HttpStatusCode.NoContent, (await rig.SendAsync("", path: $"{path}/restore")).Status);
        Assert.Equal(2, (await rig.Cluster.RequestAsync("/api/memory/export")).GetArrayLength());

        Assert.Equal(
            2,
            (await rig.SendAsync("", path: "/api/memory", method: HttpMethod.Delete))
                .Answer.GetProperty("deleted")
                .GetInt32()
        );
        Assert.Empty(GetTexts(await rig.Cluster.RequestAsync("/api/memory")));
        Assert.Equal(HttpStatusCode.NotFound, (await rig.SendAsync("", path: $"{path}/restore")).Status);
    }

    [Fact]
    public async Task A_user_cannot_access_the_memories_of_another_user()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("bea", AccountRole.Operator, OtherPassword);
        var bea = (await rig.Cluster.Server.SignInAsync("bea", OtherPassword)).Access;
        var id = (await rig.ReadAsync("remember", new { text = "The nas stands in the cellar." }))
            .GetProperty("id")
            .GetInt64();

        Assert.Empty(
            (await rig.ReadAsync("recall", new { query = "the nas stands in the cellar" }, bea))
                .GetProperty("items")
                .EnumerateArray()
        );
        Assert.Empty(
            (await rig.ReadAsync("recall", new { query = "everything" }, bea)).GetProperty("items").EnumerateArray()
        );
        Assert.Equal(
            "failed",
            (await rig.CallAsync("forget", new { id }, bearer: bea)).Answer.GetProperty("outcome").GetString()
        );
        foreach (
            var (method, path) in ((HttpMethod, string)[])
                [
                    (HttpMethod.Delete, ""),
                    (HttpMethod.Patch, ""),
                    (HttpMethod.Post, "/accept"),
                    (HttpMethod.Post, "/restore"),
                ]
        )
        {
            Assert.Equal(
                HttpStatusCode.NotFound,
                (
                    await rig.SendAsync(
                        method == HttpMethod.Patch ? """{"text":"mine"}""" : "{}",
                        bea,
                        $"/api/memory/{id}{path}",
                        method: method
                    )
                ).Status
            );
        }

        Assert.Equal(
            "[]",
            (await rig.SendAsync("", bea, "/api/memory/export", method: HttpMethod.Get)).Answer.GetRawText()
        );
        Assert.Equal(
            0,
            (await rig.SendAsync("", bea, "/api/memory", method: HttpMethod.Delete))
                .Answer.GetProperty("deleted")
                .GetInt32()
        );
        Assert.Single(GetTexts(await rig.Cluster.RequestAsync("/api/memory")));
    }

    private static async Task<List<JsonElement>> RecallAsync(ToolRig rig, string query) =>
        [.. (await rig.ReadAsync("recall", new { query })).GetProperty("items").EnumerateArray()];

    private static IEnumerable<string?> GetTexts(JsonElement page) =>
        page.GetProperty("items").EnumerateArray().Select(i => i.GetProperty("text").GetString());

    private static int GetTierCount(JsonElement page, string tier) =>
        page.GetProperty("counts").GetProperty(tier).GetInt32();
}
