using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests;

/// <summary>The product on a free loopback port, with its own data folder and clock, and the selected workers.</summary>
internal sealed class TestServer : IAsyncDisposable
{
    public const string Password = "a password for tests";
    private readonly TestFolder _folder;
    private readonly WebApplication _app;
    private int _disposed;

    private TestServer(
        WebApplication app,
        TestClock time,
        TestFolder folder,
        LogLines log,
        CapturingTextWriter consoleOutput
    )
    {
        (_app, Time, _folder, Log, ConsoleOutput) = (app, time, folder, log, consoleOutput);
        Address = new(app.Urls.Single());
        Http = NewClient();
    }

    public TestClock Time { get; }
    public LogLines Log { get; }

    /// <summary>The text written to the operator console.</summary>
    public CapturingTextWriter ConsoleOutput { get; }
    public Uri Address { get; }

    /// <summary>Stores no cookies and follows no redirects, so it sends only what the test specifies.</summary>
    public HttpClient Http { get; }
    public IServiceProvider Services => _app.Services;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Starts a server.</summary>
    /// <param name="settings">Settings as on the command line: <c>("Auth:AccessMinutes", "5")</c>.</param>
    /// <param name="data">A data folder that outlives the server, or null for a temporary one.</param>
    /// <param name="password">The content of the password file, or null for no file.</param>
    /// <param name="now">The start time of the clock.</param>
    /// <param name="configure">Overrides services after everything else is registered.</param>
    /// <param name="time">A shared clock, or null for a new one.</param>
    /// <param name="sharesClockWithDemo">Whether the demo of <c>Demo:Scenario</c> runs on the fake clock.</param>
    /// <param name="workers">The workers to run in addition to the basic ones.</param>
    public static async Task<TestServer> StartAsync(
        (string Key, string Value)[]? settings = null,
        string? data = null,
        string? password = Password,
        DateTimeOffset? now = null,
        Action<WebApplicationBuilder>? configure = null,
        TestClock? time = null,
        bool sharesClockWithDemo = false,
        WorkerGroups workers = WorkerGroups.None
    )
    {
        QuickRun.SkipServerTest();
        // The test's scope would hide an entry point of the server that enters none.
        using var noScope = AmbientScope.Leave();
        var folder = new TestFolder();
        time ??= new TestClock(now ?? new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
        List<string> args =
        [
            "--Server:Port=0",
            $"--Data:Folder={data ?? folder.File("data")}",
            $"--Web:Root={folder.File("web")}",
            "--Agent:Claude:KeyVariable=", // Never use the developer's own API key.
            "--Data:KeepDailyBackups=0", // Would copy the databases for each simulated day.
            "--Investigation:Automatic=false", // Adds events and Proxmox calls at unpredictable times.
            // The demo as a newly added cluster with every integration. ShowcaseTests covers what a visitor gets.
            "--Demo:Showcase=false",
            "--Demo:SmartHome=true",
            // The limits refill in real time, and a test sends simulated minutes of requests in a moment.
            "--RateLimits:PerUser=100000",
            "--RateLimits:UserBurst=100000",
            "--RateLimits:PerAddress=100000",
            "--RateLimits:AddressBurst=100000",
            "--Logging:Console:LogLevel:Default=None",
            "--Logging:LogLevel:Default=Debug",
        ];
        if (password is not null)
        {
            await File.WriteAllTextAsync(folder.File("password"), password, Cancellation);
            args.Add($"--Auth:AdminPasswordFile={folder.File("password")}");
        }

        args.AddRange((settings ?? []).Select(s => $"--{s.Key}={s.Value}"));
        using var startupOutput = new StringWriter();
        var (log, consoleOutput) = (new LogLines(), new CapturingTextWriter());
        var appBuilder = HostingSetup.CreateBuilder([.. args]);
        if (sharesClockWithDemo)
        {
            // The demo of Demo:Scenario starts before the services are replaced, and would run in real time.
            appBuilder.Services.AddSingleton<TimeProvider>(time).AddSingleton(time.Transport);
        }

        var app = await Product.BuildAsync(appBuilder, startupOutput, builder =>
        {
            builder.Logging.AddProvider(log);
            builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(time));
            builder.Services.Replace(ServiceDescriptor.Singleton(time.Transport));
            builder.Services.Replace(ServiceDescriptor.Singleton(new LocalMachine([], [], null, null)));
            builder.Services.Replace(ServiceDescriptor.Singleton(new OperatorConsole(consoleOutput)));
            // The host's timeout runs in real time.
            builder.Services.Configure<HostOptions>(options => options.ShutdownTimeout = TestTimeout.Hang);
            ProcessCaches.AddTo(builder.Services);
            TestServices.UseCheapHashes(builder);
            TestServices.RemovePolicyCache(builder);
            TestServices.WaitForChatActions(builder);
            TestServices.WaitForSsh(builder);
            TestServices.KeepCheckTrialsOnLoopback(builder);
            TestServices.WaitForConnectionTests(builder);
            configure?.Invoke(builder);
            TestWorkers.Select(builder.Services, workers);
        }) ?? throw new InvalidOperationException(startupOutput.ToString());
        await app.StartAsync(Cancellation);
        if (password is not null && data is null)
        {
            // The account is added in the background, which deletes whatever a test has stored under its name.
            await app.Services.GetRequiredService<PasswordAuthenticator>().EnsureAdminAsync(Cancellation);
        }

        return new(app, time, folder, log, consoleOutput);
    }

    public HttpClient NewClient() =>
        new(MemoryNetwork.CreateHandler(new() { UseCookies = false, AllowAutoRedirect = false }))
        {
            BaseAddress = Address,
            Timeout = TestTimeout.Hang,
        };

    public Task<HttpResponseMessage> LoginAsync(string user = "admin", string password = Password) =>
        Http.PostAsJsonAsync("/api/auth/login", new { user, password }, Cancellation);

    /// <summary>Signs in and returns the tokens and cookies that a browser would hold.</summary>
    public async Task<SignedInUser> SignInAsync(string user = "admin", string password = Password)
    {
        using var response = await LoginAsync(user, password);
        return await SignedInUser.ReadAsync(response);
    }

    /// <summary>
    /// Signs in the administrator without a request. A server builds its routes for the first request, so a test that
    /// sends none runs without the HTTP side.
    /// </summary>
    public async Task<SignedInUser> SignInDirectlyAsync()
    {
        var context = new DefaultHttpContext { RequestServices = Services };
        context.Connection.RemoteIpAddress = IPAddress.Loopback;
        var outcome = await Services
            .GetRequiredService<SignInService>()
            .SignInAsync(
                "admin",
                Password,
                new(null, null, new(Address.Host, "")),
                AuthApi.GetClientInfo(context),
                Cancellation
            );
        var result = AuthApi.CompleteSignIn(
            context,
            Services.GetRequiredService<AuthCookies>(),
            Services.GetRequiredService<SessionService>(),
            Assert.IsType<SignInOutcome.Success>(outcome).Session
        );
        var json = Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        return SignedInUser.Create(
            JsonSerializer.SerializeToElement(result.Value, json),
            [.. context.Response.Headers.SetCookie.OfType<string>()]
        );
    }

    /// <summary>Sends a JSON request with an optional access token.</summary>
    public Task<HttpResponseMessage> SendAsync<T>(HttpMethod method, string path, T body, string? bearer = null)
    {
        var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
        if (bearer is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", bearer);
        }

        return Http.SendAsync(request, Cancellation);
    }

    public Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        string? bearer = null,
        string? cookie = null,
        params (string Name, string Value)[] headers
    )
    {
        var request = new HttpRequestMessage(method, path);
        if (bearer is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", bearer);
        }

        if (cookie is not null)
        {
            request.Headers.Add("Cookie", cookie);
        }

        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return Http.SendAsync(request, Cancellation);
    }

    /// <summary>Adds an account in addition to the administrator.</summary>
    public Task AddAccountAsync(string name, AccountRole role, string password)
    {
        var account = new Account
        {
            Name = name,
            Role = role,
            PasswordHash = "",
            CreatedAt = Time.GetUtcNow(),
            PasswordChangedAt = Time.GetUtcNow(),
        };
        account.PasswordHash = Services.GetRequiredService<IPasswordHasher<Account>>().HashPassword(account, password);
        return Services.GetRequiredService<AccountStore>().SaveAsync(account, Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
        {
            return;
        }

        Http.Dispose();
        await Time.RunTimeoutsUntilAsync(_app.StopAsync(CancellationToken.None));
        await _app.DisposeAsync();
        _folder.Dispose();
    }
}

/// <summary>The result of a sign-in or token refresh.</summary>
internal sealed record SignedInUser(
    string Access,
    string RefreshCookie,
    string HubCookie,
    JsonElement Body,
    IReadOnlyList<string> SetCookies
)
{
    public string Refresh => RefreshCookie.Split('=', 2)[1];

    public string Hub => HubCookie.Split('=', 2)[1];

    /// <summary>Whether the Set-Cookie header clears the session cookie.</summary>
    public static bool IsSessionCleared(string setCookie) =>
        setCookie.StartsWith("jarvis_refresh_", StringComparison.Ordinal) && setCookie.Split(';')[0].EndsWith('=');

    public static async Task<SignedInUser> ReadAsync(HttpResponseMessage response)
    {
        response.EnsureSuccessStatusCode();
        var body = await response.Content.ReadFromJsonAsync<JsonElement>(TestContext.Current.CancellationToken);
        return Create(body, [.. response.Headers.GetValues("Set-Cookie")]);
    }

    public static SignedInUser Create(JsonElement body, IReadOnlyList<string> cookies)
    {
        return new(
            body.GetProperty("accessToken").GetString()!,
            GetCookie("jarvis_refresh_"),
            GetCookie("jarvis_access_"),
            body,
            cookies
        );

        string GetCookie(string name) =>
            cookies.Single(c => c.StartsWith(name, StringComparison.Ordinal)).Split(';')[0];
    }
}
