using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Gate.Hosting;

public sealed class IdempotencyTests
{
    private const string Wall = "/api/wall";
    private const string Hall = """{"name":"Hall"}""";

    [Fact]
    public async Task Write_that_is_sent_at_once_and_again_later_runs_once()
    {
        await using var rig = await ToolRig.StartAsync();

        var responses = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => PostAsync(rig, Hall)));
        var later = await PostAsync(rig, Hall);

        Assert.Equal(HttpStatusCode.Created, later.Status);
        Assert.All(responses, response => Assert.Equal(later, response));
        Assert.Single((await rig.Cluster.RequestAsync(Wall)).EnumerateArray());
    }

    [Fact]
    public async Task Repeated_deletion_gets_the_first_response()
    {
        await using var rig = await ToolRig.StartAsync();
        await PostAsync(rig, Hall);
        var path = $"{Wall}/{(await rig.Cluster.RequestAsync(Wall))[0].GetProperty("id")}";

        foreach (var (key, expected) in new[] { ("a", 204), ("a", 204), ("b", 404) })
        {
            using var response = await rig.Cluster.Server.SendAsync(
                HttpMethod.Delete,
                path,
                rig.Cluster.Signed.Access,
                null,
                ("Idempotency-Key", key)
            );
            Assert.Equal(expected, (int)response.StatusCode);
        }
    }

    [Fact]
    public async Task Key_belongs_to_one_successful_request_of_one_account()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("ada", AccountRole.Admin, "some password");
        var ada = (await rig.Cluster.Server.SignInAsync("ada", "some password")).Access;

        var refused = await PostAsync(rig, """{"name":""}""");
        var first = await PostAsync(rig, Hall);
        var different = await PostAsync(rig, """{"name":"Kitchen"}""");
        var ofAda = await PostAsync(rig, """{"name":"Kitchen"}""", ada);

        Assert.Equal([400, 201, 409, 201], new[] { refused, first, different, ofAda }.Select(r => (int)r.Status));
        Assert.Contains("DENY_REPLAY", different.Body, StringComparison.Ordinal);
        Assert.Equal(2, (await rig.Cluster.RequestAsync(Wall)).GetArrayLength());
    }

    private static async Task<(HttpStatusCode Status, string Body)> PostAsync(
        ToolRig rig,
        string body,
        string? bearer = null
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Wall)
        {
            Content = new StringContent(body, null, "application/json"),
            Headers =
            {
                { "Authorization", $"Bearer {bearer ?? rig.Cluster.Signed.Access}" },
                { "Idempotency-Key", "click" },
            },
        };
        using var response = await rig.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(ToolRig.Cancellation));
    }
}
