using System.IO.Compression;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class CompressionTests
{
    [Theory]
    [InlineData("/api/clusters/lab1/metrics/node/pve1?range=day", "series", true)]
    [InlineData("/api/backups/coverage", "items", true)]
    [InlineData("/api/events", "items", false)]
    public async Task Only_marked_routes_are_compressed_and_only_on_request(string path, string field, bool isMarked)
    {
        await using var rig = await ToolRig.StartAsync();

        await AssertResponseAsync("gzip", isMarked);
        await AssertResponseAsync("identity", false);

        async Task AssertResponseAsync(string accepted, bool isCompressed)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path);
            request.Headers.Authorization = new("Bearer", rig.Cluster.Signed.Access);
            request.Headers.AcceptEncoding.ParseAdd(accepted);
            using var response = await rig.WithClockAsync(
                rig.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation)
            );

            Assert.Equal(isCompressed ? "gzip" : null, response.Content.Headers.ContentEncoding.SingleOrDefault());
            await using var sent = await response.Content.ReadAsStreamAsync(ToolRig.Cancellation);
            await using var body = isCompressed ? new GZipStream(sent, CompressionMode.Decompress) : sent;
            using var json = await JsonDocument.ParseAsync(body, cancellationToken: ToolRig.Cancellation);
            Assert.True(json.RootElement.TryGetProperty(field, out _), json.RootElement.ToString());
        }
    }
}
