using System.Net;
using System.Net.Http.Json;
using System.Security.Claims;
using System.Text.Encodings.Web;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventsApiTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = TestTimeout.Hang };
    private WebApplication? _app;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private EventLog Log => _app!.Services.GetRequiredService<EventLog>();

    [Fact]
    public async Task Events_are_read_page_by_page()
    {
        for (var i = 0; i < 5; i++)
        {
            await Log.AppendAsync(
                EventLogFixture.CreateEvent($"{i}", severity: Severity.Warning, target: "guest/100"),
                Cancellation
            );
        }

        await Log.AppendAsync(EventLogFixture.CreateEvent("other", "node.offline", Severity.Critical), Cancellation);

        var first = await GetAsync("?type=guest&limit=2&severity=warning&target=guest/100&cluster=lab");
        var second = await GetAsync($"?type=guest&limit=10&before={first.GetProperty("next").GetInt64()}");

        Assert.Equal(["4", "3"], Summaries(first));
        Assert.Equal(["2", "1", "0"], Summaries(second));
        Assert.Equal(JsonValueKind.Null, second.GetProperty("next").ValueKind);
        Assert.Equal(
            "critical",
            (await GetAsync("?severity=error")).GetProperty("items")[0].GetProperty("severity").GetString()
        );
        Assert.Equal(
            "monitor",
            (await GetAsync("?source=Monitor&limit=1")).GetProperty("items")[0].GetProperty("source").GetString()
        );
    }

    [Fact]
    public async Task A_cluster_filter_can_include_server_events_and_reports_the_newest_ID()
    {
        await Log.AppendAsync(EventLogFixture.CreateEvent("mine"), Cancellation);
        await Log.AppendAsync(EventLogFixture.CreateEvent("nobody's") with { Cluster = null }, Cancellation);
        await Log.AppendAsync(EventLogFixture.CreateEvent("another's") with { Cluster = "office" }, Cancellation);

        Assert.Equal(["mine"], Summaries(await GetAsync("?cluster=lab")));
        var page = await GetAsync("?cluster=lab&general=true&limit=1");
        Assert.Equal(["nobody's"], Summaries(page));
        Assert.Equal(3, page.GetProperty("newest").GetInt64());
        Assert.Equal(
            ["mine"],
            Summaries(await GetAsync($"?cluster=lab&general=true&before={page.GetProperty("next").GetInt64()}"))
        );
    }

    [Theory]
    [InlineData("?limit=0", "1 to 1000")]
    [InlineData("?limit=1001", "1 to 1000")]
    [InlineData("?severity=loud", "info, warning, error or critical")]
    [InlineData("?severity=7", "info, warning, error or critical")]
    [InlineData("?source=cat", "monitor, user")]
    public async Task An_invalid_filter_is_rejected_with_the_valid_values(string query, string expectedHint)
    {
        var response = await _http.GetAsync(new Uri("/api/events" + query, UriKind.Relative), Cancellation);
        var problem = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal("EVENTS_FILTER", problem.GetProperty("code").GetString());
        Assert.Contains(expectedHint, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_administrators_can_verify_the_chain()
    {
        await Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation);
        var result = await GetAsync("/verify");
        Assert.True(result.GetProperty("ok").GetBoolean());
        Assert.Equal(1, result.GetProperty("rows").GetInt64());

        _http.DefaultRequestHeaders.Add("X-Guest", "yes");
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await _http.GetAsync(new Uri("/api/events/verify", UriKind.Relative), Cancellation)).StatusCode
        );
    }

    [Fact]
    public async Task An_unreadable_log_returns_503_without_revealing_its_path()
    {
        await Log.AppendAsync(EventLogFixture.CreateEvent(), Cancellation);
        await Log.StopAsync(Cancellation);
        await File.WriteAllTextAsync(_folder.File("events.db"), new string('x', 9000), Cancellation);

        var response = await _http.GetAsync(new Uri("/api/events", UriKind.Relative), Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Contains("EVENTS_UNAVAILABLE", text, StringComparison.Ordinal);
        Assert.DoesNotContain(_folder.Path, text, StringComparison.Ordinal);
    }

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Configuration["Data:Folder"] = _folder.Path;
        builder
            .Services.AddAuthentication("test")
            .AddScheme<AuthenticationSchemeOptions, GuestOrAdminAuthenticationHandler>("test", null);
        builder.Services.AddAuthorizationBuilder().AddPolicy("admin", policy => policy.RequireRole("admin"));
        builder.AddPersistence();
        builder.AddEvents();
        _app = builder.Build();
        _app.MapGroup("/api").MapEvents();
        await _app.StartAsync(Cancellation);
        _http.BaseAddress = new Uri(_app.Urls.Single());
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        if (_app is not null)
        {
            await _app.StopAsync(CancellationToken.None);
            await _app.DisposeAsync();
        }

        _folder.Dispose();
    }

    private Task<JsonElement> GetAsync(string suffix) =>
        _http.GetFromJsonAsync<JsonElement>(new Uri("/api/events" + suffix, UriKind.Relative), Cancellation);

    private static IEnumerable<string?> Summaries(JsonElement page) =>
        page.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("summary").GetString());
}

internal sealed class GuestOrAdminAuthenticationHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var role = Request.Headers.ContainsKey("X-Guest") ? "guest" : "admin";
        var principal = new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Role, role)], "test"));
        return Task.FromResult(AuthenticateResult.Success(new(principal, "test")));
    }
}
