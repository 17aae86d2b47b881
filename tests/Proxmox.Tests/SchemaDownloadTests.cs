namespace Jarvis.Proxmox.Tests;

public sealed class SchemaDownloadTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_schema_is_read_from_the_next_endpoint_without_the_token_or_the_viewer_code()
    {
        await using var down = ScriptedServer.Responding("", 595, "No route to host");
        await using var server = ScriptedServer.Responding("const apiSchema = [{\"path\":\"/a];\"}]\n;\nlet b = [1];");
        using var client = Clients.Create(down, server);

        var schema = await client.GetApiSchemaAsync(Cancellation);

        Assert.Equal("""[{"path":"/a];"}]""", schema.GetRawText());
        Assert.DoesNotContain("Authorization", Assert.Single(server.Requests).Headers.Keys);
    }

    [Theory]
    [InlineData("<h1>Sign in to the proxy</h1>", 0, ProxmoxFailure.BadAnswer)]
    [InlineData("const apiSchema = [{", 0, ProxmoxFailure.BadAnswer)]
    [InlineData("const apiSchema = [];", 17_000_000, ProxmoxFailure.TooLarge)]
    public async Task Another_file_is_an_error(string text, int padding, ProxmoxFailure expected)
    {
        await using var server = ScriptedServer.Responding(text + new string(' ', padding));
        using var client = Clients.Create(server);

        var failure = await Assert.ThrowsAsync<ProxmoxException>(() => client.GetApiSchemaAsync(Cancellation));

        Assert.Equal(expected, failure.Kind);
    }
}
