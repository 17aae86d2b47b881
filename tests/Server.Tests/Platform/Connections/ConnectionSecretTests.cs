using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json;
using Dapper;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Connections;

/// <summary>The rules for secrets, over every kind of connection. The services are listeners that accept nothing.</summary>
public sealed class ConnectionSecretTests : IDisposable
{
    // Valid for every kind, including a backup server.
    private const string Secret = "jarvis@pbs!test:00000000-0000-4000-8000-000000000001";
    private const string OtherSecret = "jarvis@pbs!test:00000000-0000-4000-8000-000000000002";
    private const string ThirdSecret = "jarvis@pbs!test:00000000-0000-4000-8000-000000000003";
    private readonly TcpListener _first = new(IPAddress.Loopback, 0);
    private readonly TcpListener _second = new(IPAddress.Loopback, 0);

    public ConnectionSecretTests()
    {
        _first.Start();
        _second.Start();
    }

    public static TheoryData<string> Cases => [.. ConnectionCase.All.Select(connection => connection.Name)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string First => $"{_first.LocalEndpoint}";

    private string Second => $"{_second.LocalEndpoint}";

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    [Fact]
    public async Task Every_kind_of_connection_has_a_case()
    {
        // The first two have no secret. A cluster's token follows its certificates, which ClusterChangeTests covers.
        string[] exempt = ["ups", "messenger", "cluster"];
        await using var server = await TestServer.StartAsync();

        Assert.Equal(
            ConnectionCase.All.Select(connection => connection.Kind).Union(exempt).Order(StringComparer.Ordinal),
            server.Services.GetServices<IConnectionStore>().Select(store => store.Name).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_secret_never_goes_to_a_new_address_and_can_be_removed(string name)
    {
        var connection = ConnectionCase.All.Single(candidate => candidate.Name == name);
        await using var server = await TestServer.StartAsync();
        var access = (await server.SignInAsync()).Access;
        var loaded = await connection.StoreAsync(server, First, Secret);
        var current = await connection.StoreAsync(server, Second, OtherSecret);

        // The stored secret is not kept for another address, by a save or by a test.
        await AssertMustBeEnteredAsync(HttpMethod.Put, connection.Path, connection.CreateForm(First, null));
        if (connection.Test is { } test)
        {
            await AssertMustBeEnteredAsync(HttpMethod.Post, test.Path, test.CreateForm(First));
        }

        // A secret that is entered in a stale form does not follow the merge to the address that someone else has saved.
        var (status, problem) = await SendAsync(
            HttpMethod.Put,
            connection.Path,
            connection.CreateForm(First, ThirdSecret),
            loaded
        );
        Assert.True(status is HttpStatusCode.PreconditionFailed, problem);
        Assert.Contains($"\"changedFields\":[\"{connection.SecretName}\"]", problem, StringComparison.Ordinal);

        Assert.False(_first.Pending() || _second.Pending());
        Assert.Equal([OtherSecret], await ReadSecretsAsync(server));
        Assert.DoesNotContain("00000000-0000-4000", await ReadStoredTextAsync(server), StringComparison.Ordinal);

        if (connection.IsOptional)
        {
            await AssertSucceedsAsync(HttpMethod.Put, connection.CreateForm(Second, null), current);
            Assert.Equal([OtherSecret], await ReadSecretsAsync(server));
            await AssertSucceedsAsync(HttpMethod.Put, connection.CreateForm(Second, ""), null);
            Assert.Empty(await ReadSecretsAsync(server));
            await AssertSucceedsAsync(HttpMethod.Put, connection.CreateForm(First, Secret), null);
            Assert.Equal([Secret], await ReadSecretsAsync(server));
        }

        await AssertSucceedsAsync(HttpMethod.Delete, null, null);
        Assert.Empty(await ReadSecretsAsync(server));

        async Task AssertMustBeEnteredAsync(HttpMethod method, string path, object form)
        {
            var response = await SendAsync(method, path, form, null);
            Assert.True(
                response.Status is HttpStatusCode.BadRequest or HttpStatusCode.UnprocessableEntity,
                response.Body
            );
            Assert.Contains("belongs to another address", response.Body, StringComparison.Ordinal);
        }

        async Task AssertSucceedsAsync(HttpMethod method, object? body, long? version)
        {
            var response = await SendAsync(method, connection.Path, body, version);
            Assert.True(response.Status is HttpStatusCode.OK or HttpStatusCode.NoContent, response.Body);
        }

        async Task<(HttpStatusCode Status, string Body)> SendAsync(
            HttpMethod method,
            string path,
            object? body,
            long? version
        )
        {
            using var request = new HttpRequestMessage(method, path);
            request.Content = body is null ? null : JsonContent.Create(body, options: JsonSerializerOptions.Web);
            request.Headers.Authorization = new("Bearer", access);
            if (version is not null)
            {
                request.Headers.IfMatch.Add(new($"\"{version}\""));
            }

            using var response = await server.Http.SendAsync(request, Cancellation);
            return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
        }
    }

    private static async Task<List<string>> ReadSecretsAsync(TestServer server)
    {
        var protector = server.Services.GetRequiredService<SecretProtector>();
        var rows = await server.Services.GetRequiredService<AppDb>().ReadAsync(SecretRows.ListAll, Cancellation);
        return rows.ConvertAll(row => protector.Unprotect(row.Purpose, row.Value));
    }

    private static Task<string> ReadStoredTextAsync(TestServer server) =>
        server
            .Services.GetRequiredService<AppDb>()
            .ReadAsync(
                database =>
                    string.Concat(
                        database.Query<string>(
                            "SELECT json FROM documents UNION SELECT json FROM document_history UNION SELECT value FROM secrets"
                        )
                    ),
                Cancellation
            );
}
