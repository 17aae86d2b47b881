using Jarvis.Safety;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

/// <summary>Creates and verifies WebAuthn messages for one account, with ASP.NET Core Identity.</summary>
internal sealed class PasskeyCeremony : IDisposable
{
    private static readonly string[] KnownTransports = ["ble", "hybrid", "internal", "nfc", "smart-card", "usb"];
    private readonly AccountFactors _account;
    private readonly RelyingParty _party;
    private readonly PasskeyUserStore _store;
    private readonly UserManager<AccountFactors> _users;
    private readonly PasskeyHandler<AccountFactors> _handler;

    // The handler requires a context, but reads nothing from it, because the host name and origin are set below.
    private readonly DefaultHttpContext _context = new();

    public PasskeyCeremony(AccountFactors account, RelyingParty party)
    {
        _account = account;
        _party = party;
        _store = new(account, party);
        _users = new(
            _store,
            Options.Create(new IdentityOptions()),
            new PasswordHasher<AccountFactors>(),
            [],
            [],
            new UpperInvariantLookupNormalizer(),
            new IdentityErrorDescriber(),
            services: null!,
            NullLogger<UserManager<AccountFactors>>.Instance
        );
        _handler = new(
            _users,
            Options.Create(
                new IdentityPasskeyOptions
                {
                    ServerDomain = party.Host,
                    // A passkey can replace the approval passphrase, so a touch without a PIN or biometrics is not enough.
                    UserVerificationRequirement = "required",
                    ResidentKeyRequirement = "preferred",
                    ValidateOrigin = client =>
                        ValueTask.FromResult(!client.CrossOrigin && party.IsOwnOrigin(client.Origin)),
                }
            )
        );
    }

    /// <summary>Returns the options for the browser, and the state that stays on the server.</summary>
    public async Task<(string OptionsJson, string State)> BeginRegistrationAsync()
    {
        var user = new PasskeyUserEntity
        {
            Id = _account.Row.UserHandle,
            Name = _account.Row.UserName,
            DisplayName = $"{_account.Row.UserName} (Jarvis)",
        };
        var result = await _handler.MakeCreationOptionsAsync(user, _context);
        return (result.CreationOptionsJson, result.AttestationState!);
    }

    /// <inheritdoc cref="BeginRegistrationAsync"/>
    public async Task<(string OptionsJson, string State)> BeginAssertionAsync()
    {
        var result = await _handler.MakeRequestOptionsAsync(_account, _context);
        return (result.RequestOptionsJson, result.AssertionState!);
    }

    /// <summary>Returns the new passkey, or the reason why it was refused.</summary>
    public async Task<Result<PasskeyRow, string>> VerifyRegistrationAsync(
        string state,
        string credential,
        string name,
        DateTimeOffset now
    )
    {
        var result = await _handler.PerformAttestationAsync(
            new()
            {
                HttpContext = _context,
                CredentialJson = credential,
                AttestationState = state,
            }
        );
        if (!result.Succeeded)
        {
            return result.Failure.Message;
        }

        if (result.UserEntity.Id != _account.Row.UserHandle)
        {
            return "The account's second factors changed in the meantime. Try again.";
        }

        var passkey = new PasskeyRow
        {
            Id = Guid.NewGuid(),
            UserName = _account.Row.UserName,
            Name = name,
            Host = _party.Host,
            CredentialId = result.Passkey.CredentialId,
            PublicKey = result.Passkey.PublicKey,
            SignCount = result.Passkey.SignCount,
            Transports = string.Join(
                ' ',
                KnownTransports.Intersect(result.Passkey.Transports ?? [], StringComparer.Ordinal)
            ),
            IsBackupEligible = result.Passkey.IsBackupEligible,
            CreatedAt = now,
        };
        return passkey;
    }

    /// <summary>Returns the passkey that signed, with its new signature counter, or the reason for the refusal.</summary>
    public async Task<Result<PasskeyRow, string>> VerifyAssertionAsync(string state, string credential)
    {
        var result = await _handler.PerformAssertionAsync(
            new()
            {
                HttpContext = _context,
                CredentialJson = credential,
                AssertionState = state,
            }
        );
        if (!result.Succeeded)
        {
            return result.Failure.Message;
        }

        var passkey = _store.Find(result.Passkey.CredentialId)!;
        passkey.SignCount = result.Passkey.SignCount;
        return passkey;
    }

    public void Dispose()
    {
        _users.Dispose();
        _store.Dispose();
    }
}
