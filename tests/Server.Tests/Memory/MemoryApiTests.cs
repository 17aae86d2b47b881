using System.Net;
using System.Text.Json;
using Jarvis.Server.Memory;
using Jarvis.Server.Tests.Tools;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Memory;

/// <summary>One's own memory over REST, by its tools and by its desk.</summary>
public sealed class MemoryApiTests
{
    private const string Hers = "another password for tests";

    [Fact]
    [Drives("remember", "recall", "forget")]
    public async Task A_fact_is_remembered_recalled_forgotten_and_had_back()
    {
        await using var rig = await ToolRig.StartAsync();

        var made = await rig.ReadAsync("remember", new { text = "The nas stands in the cellar." });
        Assert.False(made.GetProperty("proposed").GetBoolean());
        var id = made.GetProperty("id").GetInt64();
        Assert.Equal(
            "The nas stands in the cellar.",
            Assert.Single(await FoundAsync(rig, "where is the nas?")).GetProperty("text").GetString()
        );

        await rig.ReadAsync("forget", new { id });
        Assert.Empty(await FoundAsync(rig, "where is the nas?"));
        Assert.Empty((await rig.Cluster.AskAsync("/api/memory")).GetProperty("items").EnumerateArray());
        Assert.Equal($"Nothing is remembered under the id {id}.", await rig.FailsAsync("forget", new { id }));

        await rig.ReadAsync("forget", new { id, undo = true });
        Assert.Single(await FoundAsync(rig, "everything"));
        Assert.Equal(
            "failed",
            (await rig.CallAsync("remember", new { text = "The password of nas is hunter2" }))
                .Answer.GetProperty("outcome")
                .GetString()
        );
    }

    [Fact]
    public async Task What_was_said_and_remembered_goes_with_its_account()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("mira", Jarvis.Server.Auth.Role.Operator, Hers);
        var mira = await rig.Cluster.Server.SignInAsync("mira", Hers);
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
        await rig.Cluster.Server.AddAccountAsync("mira", Jarvis.Server.Auth.Role.Operator, Hers);

        mira = await rig.Cluster.Server.SignInAsync("mira", Hers);
        foreach (var path in (string[])["/api/memory/export", "/api/memory?search=nas", "/api/chat/sessions"])
        {
            using var answer = await rig.Running(rig.Cluster.Server.SendAsync(HttpMethod.Get, path, mira.Access));
            var left = await answer.Content.ReadAsStringAsync(ToolRig.Stop);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            Assert.DoesNotContain("cellar", left, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task What_is_remembered_is_listed_found_edited_exported_and_deleted()
    {
        await using var rig = await ToolRig.StartAsync();
        var memories = rig.Cluster.Server.Services.GetRequiredService<Memories>();
        await memories.AddAsync(new("admin", MemoryTier.Episodic, "Restart jellyfin: done.", "test"), ToolRig.Stop);
        var proposal = await memories.AddAsync(
            new("admin", MemoryTier.Semantic, "Backups go to tank.", "test") { Proposed = true, Tainted = true },
            ToolRig.Stop
        );
        var path = $"/api/memory/{proposal.Id}";

        var page = await rig.Cluster.AskAsync("/api/memory");
        Assert.Equal(["Backups go to tank.", "Restart jellyfin: done."], Texts(page));
        Assert.Equal((1, 1, 0), (Count(page, "semantic"), Count(page, "episodic"), Count(page, "conversation")));
        Assert.Equal(["Restart jellyfin: done."], Texts(await rig.Cluster.AskAsync("/api/memory?tier=episodic")));
        Assert.Equal(
            "MEMORY_TIER",
            (await rig.SendAsync("", path: "/api/memory?tier=x", method: HttpMethod.Get))
                .Answer.GetProperty("code")
                .GetString()
        );
        // What is only proposed is not recalled.
        Assert.Empty(Texts(await rig.Cluster.AskAsync("/api/memory?search=backups")));

        Assert.Equal(HttpStatusCode.NoContent, (await rig.SendAsync("", path: $"{path}/accept")).Status);
        Assert.Equal(["Backups go to tank."], Texts(await rig.Cluster.AskAsync("/api/memory?search=backups")));
        var (status, edited) = await rig.SendAsync(
            """{"text":"Backups go to the vault."}""",
            path: path,
            method: HttpMethod.Patch
        );
        Assert.Equal(
            (HttpStatusCode.OK, "Backups go to the vault.", true),
            (status, edited.GetProperty("text").GetString(), edited.GetProperty("tainted").GetBoolean())
        );
        Assert.Equal(["Backups go to the vault."], Texts(await rig.Cluster.AskAsync("/api/memory?search=vault")));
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
        Assert.Equal(2, (await rig.Cluster.AskAsync("/api/memory/export")).GetArrayLength());

        Assert.Equal(
            2,
            (await rig.SendAsync("", path: "/api/memory", method: HttpMethod.Delete))
                .Answer.GetProperty("deleted")
                .GetInt32()
        );
        Assert.Empty(Texts(await rig.Cluster.AskAsync("/api/memory")));
        Assert.Equal(HttpStatusCode.NotFound, (await rig.SendAsync("", path: $"{path}/restore")).Status);
    }

    [Fact]
    public async Task Another_person_s_memory_is_out_of_reach()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("bea", Server.Auth.Role.Operator, Hers);
        var bea = (await rig.Cluster.Server.SignInAsync("bea", Hers)).Access;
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
                (await rig.SendAsync("""{"text":"mine"}""", bea, $"/api/memory/{id}{path}", method: method)).Status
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
        Assert.Single(Texts(await rig.Cluster.AskAsync("/api/memory")));
    }

    private static async Task<List<JsonElement>> FoundAsync(ToolRig rig, string query) =>
        [.. (await rig.ReadAsync("recall", new { query })).GetProperty("items").EnumerateArray()];

    private static IEnumerable<string?> Texts(JsonElement page) =>
        page.GetProperty("items").EnumerateArray().Select(i => i.GetProperty("text").GetString());

    private static int Count(JsonElement page, string tier) => page.GetProperty("counts").GetProperty(tier).GetInt32();
}
