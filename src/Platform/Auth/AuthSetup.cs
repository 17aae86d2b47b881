using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

public static class AuthSetup
{
    private const string VoicePath = "/hubs/voice";

    internal const int PasswordIterations = 210_000;

    public static WebApplicationBuilder AddAuth(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddOptions<AuthOptions>().BindConfiguration("Auth").ValidateDataAnnotations().ValidateOnStart();
        var fromEnvironment = builder.Configuration["JARVIS_ADMIN_PASSWORD_FILE"];
        services.AddSingleton(s => new AdminPasswordFile(
            string.IsNullOrEmpty(fromEnvironment)
                ? s.GetRequiredService<IOptions<AuthOptions>>().Value.AdminPasswordFile
                : fromEnvironment,
            s.GetRequiredService<IOptions<AuthOptions>>().Value.AdminUser
        ));
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(s =>
            SigningKey.LoadOrCreate(
                s.GetRequiredService<DataFolder>().File("signing.key"),
                s.GetRequiredService<SecretProtector>()
            )
        );
        services
            .AddSingleton<AccountDataCleaner>()
            .AddSingleton<AccountStore>()
            .AddDocuments(StoredSignInPolicy.Kind)
            .AddSingleton<SessionStore>()
            .AddSingleton<ApiKeyStore>()
            .AddAccountData<WallTokenStore>()
            .AddSingleton<AccessTokenService>()
            .AddSingleton<SessionCookieTokens>()
            .AddSingleton<AuthCookies>()
            .AddSingleton<SessionService>()
            .AddSingleton<SignedUrlService>();
        services
            .AddSingleton<PasswordAuthenticator>()
            .AddSingleton<UserService>()
            .AddSingleton<CredentialService>()
            .AddSingleton<WallTokenService>()
            .AddSingleton<ApiKeyService>()
            .AddSingleton<ReauthenticationService>();
        services.AddSingleton<LoginThrottle>().AddSingleton<DeviceCookieService>().AddSingleton<SignInService>();
        services.AddSecondFactors();
        services.AddSingleton(_ => new OperatorConsole(Console.Out)).AddSingleton<EmergencyCode>();
        services.Configure<PasswordHasherOptions>(o => o.IterationCount = PasswordIterations);
        services.TryAddSingleton<IPasswordHasher<Account>, PasswordHasher<Account>>();
        services.AddWorker<SessionCleanupWorker>().AddWorker<PasswordResetWatcher>().AddWorker<SignInDeadlineWorker>();
        services.AddHealthChecks().AddCheck<AccountsHealthCheck>("accounts");

        services.AddSingleton<ReauthenticationProofs>().AddOidc();
        services.AddHttpContextAccessor();
        services.AddScoped(s =>
            CurrentUser.From(s.GetRequiredService<IHttpContextAccessor>().HttpContext?.User)
            ?? throw new InvalidOperationException("No user is signed in. The endpoint needs an authorization policy.")
        );

        // AddAuthentication() would also register data protection and its key ring, which are not used.
        services.AddAuthenticationCore(o => o.DefaultScheme = SessionAuthenticationHandler.Scheme).AddWebEncoders();
        new AuthenticationBuilder(services)
            .AddScheme<AuthenticationSchemeOptions, SessionAuthenticationHandler>(
                SessionAuthenticationHandler.Scheme,
                o =>
                    o.ForwardDefaultSelector = c =>
                        ApiKeyAuthenticationHandler.HasApiKey(c.Request) ? ApiKeyAuthenticationHandler.Scheme : null
            )
            .AddScheme<AuthenticationSchemeOptions, ApiKeyAuthenticationHandler>(
                ApiKeyAuthenticationHandler.Scheme,
                null
            );
        services.AddAuthorization(o =>
        {
            o.FallbackPolicy = o.DefaultPolicy = new AuthorizationPolicyBuilder(SessionAuthenticationHandler.Scheme)
                .RequireAuthenticatedUser()
                .RequireAssertion(IsAllowedForSession)
                .Build();
            foreach (var role in Enum.GetValues<AccountRole>())
            {
                o.AddPolicy(Policies.ForRole(role), p =>
                    p.RequireAuthenticatedUser()
                        .RequireAssertion(c =>
                            IsAllowedForSession(c) && CurrentUser.From(c.User)!.Role >= role || IsAllowedForApiKey(c)
                        )
                );
            }
        });
        return builder;
    }

    /// <summary>Describes a <c>signing.key</c> that prevents the start. Null if there is no such problem.</summary>
    public static string? SigningKeyProblem(this IHostApplicationBuilder builder) =>
        SigningKey.FindProblem(new DataFolder(builder.Configuration["Data:Folder"] ?? "data").File("signing.key"));

    public static WebApplication MapAuth(this WebApplication app)
    {
        app.MapAuthApi();
        app.MapSessionsApi();
        app.MapOidc();
        app.MapSecondFactorsApi();
        app.MapSecondFactorPolicyApi();
        app.MapSignInPolicyApi();
        app.MapUsersApi();
        app.MapWallTokensApi();
        return app;
    }

    // An API key can access only endpoints that explicitly allow keys, regardless of its role.
    private static bool IsAllowedForApiKey(AuthorizationHandlerContext context) =>
        ApiKeyAuthenticationHandler.GetApiKey(context.User) is not null
        && (context.Resource as HttpContext)?.GetEndpoint()?.Metadata.GetMetadata<AllowApiKeysMetadata>() is not null;

    // A device can access only the voice hub, even where an endpoint requires just a sign-in. A wall display can only
    // read and connect to hubs, which starts with a POST. Hubs that make changes require more than the viewer role.
    private static bool IsAllowedForSession(AuthorizationHandlerContext context) =>
        CurrentUser.From(context.User) is { } user
        && (
            user.Role is not AccountRole.Device
            || context.Resource is HttpContext { Request.Path: var path } && path.StartsWithSegments(VoicePath)
        )
        && (
            !user.Wall
            || context.Resource is HttpContext { Request: var request }
                && (
                    HttpMethods.IsGet(request.Method)
                    || HttpMethods.IsHead(request.Method)
                    || request.Path.StartsWithSegments(AuthCookies.HubPath)
                )
        );
}
