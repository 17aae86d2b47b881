using System.Text.Json;

namespace Jarvis.Proxmox;

/// <summary>Authenticates requests with an API token, or with a ticket that it obtains and renews.</summary>
internal sealed class RequestAuthenticator(ProxmoxCredential credential, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan MaxTicketAge = TimeSpan.FromHours(1);
    private readonly SemaphoreSlim gate = new(1, 1);
    private volatile RequestCredentials? current;
    private volatile string[] secrets = [];

    public delegate Task<JsonElement> LoginHandler(string user, string password);

    public bool UsesApiToken => credential is ProxmoxCredential.Token;

    /// <summary>Adds the credential to a request. <paramref name="loginHandler"/> exchanges a password for a ticket.</summary>
    public async Task<RequestCredentials> AuthenticateAsync(
        HttpRequestMessage request,
        LoginHandler loginHandler,
        CancellationToken cancellationToken
    )
    {
        var credentials =
            current is { } cached && !IsExpired(cached) ? cached : await RenewAsync(loginHandler, cancellationToken);
        if (credentials.Ticket is not { } ticket)
        {
            request.Headers.TryAddWithoutValidation("Authorization", $"PVEAPIToken={credentials.Token}");
            return credentials;
        }

        request.Headers.TryAddWithoutValidation("Cookie", $"PVEAuthCookie={Uri.EscapeDataString(ticket)}");
        if (request.Method != HttpMethod.Get)
        {
            request.Headers.TryAddWithoutValidation("CSRFPreventionToken", credentials.Csrf);
        }

        return credentials;
    }

    /// <summary>
    /// Handles a 401: discards the cached credential if it is the rejected one, and returns whether a retry can
    /// succeed.
    /// </summary>
    public bool HandleUnauthorized(RequestCredentials rejected)
    {
        if (credential is ProxmoxCredential.Token token)
        {
            var isNew = ReadSecret(token.Read) != rejected.Token;
            current = isNew ? null : current;
            return isNew;
        }

        Interlocked.CompareExchange(ref current, null, rejected);
        return true;
    }

    /// <summary>Masks all recently sent secrets, in case a server echoes one.</summary>
    public string Redact(string text)
    {
        foreach (var secret in secrets)
        {
            text = text.Replace(secret, "***", StringComparison.Ordinal);
        }

        return text;
    }

    public void Dispose() => gate.Dispose();

    private static string ReadSecret(Func<string> read)
    {
        try
        {
            return read();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new ProxmoxException(
                ProxmoxFailure.Unauthorized,
                $"Cannot read the credential. {failure.Message}",
                failure
            );
        }
    }

    private bool IsExpired(RequestCredentials credentials) =>
        credentials.Ticket is not null && time.GetUtcNow() - credentials.IssuedAt > MaxTicketAge;

    private async Task<RequestCredentials> RenewAsync(LoginHandler loginHandler, CancellationToken cancellationToken)
    {
        await gate.WaitAsync(cancellationToken);
        try
        {
            if (current is { } cached && !IsExpired(cached))
            {
                return cached;
            }

            var renewed = credential switch
            {
                ProxmoxCredential.Token token => new RequestCredentials
                {
                    IssuedAt = time.GetUtcNow(),
                    Token = ReadSecret(token.Read),
                },
                ProxmoxCredential.Login user => await LogInAsync(user, current?.Ticket, loginHandler),
                _ => throw new InvalidOperationException("Unknown credential."),
            };
            TrackSecrets(renewed.Token, renewed.TokenSecret, renewed.Ticket, renewed.Csrf);
            return current = renewed;
        }
        finally
        {
            gate.Release();
        }
    }

    private async Task<RequestCredentials> LogInAsync(
        ProxmoxCredential.Login user,
        string? oldTicket,
        LoginHandler loginHandler
    )
    {
        var password = ReadSecret(user.ReadPassword);
        TrackSecrets(password);
        JsonElement response;
        try
        {
            response = await loginHandler(user.User, oldTicket ?? password);
        }
        catch (ProxmoxException failure) when (failure.Kind == ProxmoxFailure.Unauthorized && oldTicket is not null)
        {
            response = await loginHandler(user.User, password);
        }

        if (
            GetTicketField(response, "ticket") is not { } ticket
            || GetTicketField(response, "CSRFPreventionToken") is not { } csrf
        )
        {
            throw new ProxmoxException(
                ProxmoxFailure.Unauthorized,
                $"{user.User} requires a second factor, or Proxmox issued no ticket. Use an API token instead."
            );
        }

        return new RequestCredentials
        {
            IssuedAt = time.GetUtcNow(),
            Ticket = ticket,
            Csrf = csrf,
        };
    }

    private void TrackSecrets(params IEnumerable<string?> sent) =>
        secrets = [
            .. sent.OfType<string>()
                .Where(secret => secret.Length > 0)
                .Concat(secrets)
                .Distinct()
                .Take(12)
                .OrderByDescending(secret => secret.Length),
        ];

    private static string? GetTicketField(JsonElement response, string name) =>
        response.ValueKind == JsonValueKind.Object
        && response.TryGetProperty(name, out var value)
        && value.ValueKind == JsonValueKind.String
        && !value.GetString()!.StartsWith("PVE:!tfa!", StringComparison.Ordinal)
            ? value.GetString()
            : null;
}

internal sealed class RequestCredentials
{
    public required DateTimeOffset IssuedAt { get; init; }

    public string? Token { get; init; }

    public string? TokenSecret => Token?[(Token.LastIndexOf('=') + 1)..];

    public string? Ticket { get; init; }

    public string? Csrf { get; init; }
}
