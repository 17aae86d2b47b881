using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The second factors of the signed-in user.</summary>
/// <param name="Totp">Whether an authenticator app is set up.</param>
/// <param name="Passkeys">The passkeys, oldest first.</param>
/// <param name="RecoveryCodesLeft">The number of unused recovery codes.</param>
/// <param name="Required">Whether the user's role requires a second factor.</param>
/// <param name="PasskeyApproval">Whether the user can approve ORANGE calls with a passkey.</param>
public sealed record SecondFactorsView(
    bool Totp,
    IReadOnlyList<PasskeyView> Passkeys,
    int RecoveryCodesLeft,
    bool Required,
    bool PasskeyApproval
);

/// <summary>A passkey. It works only under the host name for which it was created.</summary>
public sealed record PasskeyView(
    Guid Id,
    string Name,
    string Host,
    DateTimeOffset CreatedAt,
    DateTimeOffset? LastUsedAt
);

/// <summary>The factors with which a sign-in can continue. A recovery code is always accepted.</summary>
/// <param name="Totp">Whether an authenticator app is set up.</param>
/// <param name="Passkey">A challenge, if the account has a passkey for the request's host name.</param>
/// <param name="PasskeyHosts">The host names for which the account has passkeys.</param>
public sealed record SecondFactorPrompt(bool Totp, PasskeyChallenge? Passkey, IReadOnlyList<string> PasskeyHosts);

/// <summary>A single-use WebAuthn challenge.</summary>
/// <param name="ChallengeId">Identifies the challenge in the response.</param>
/// <param name="OptionsJson">The WebAuthn creation or request options, as JSON text.</param>
public sealed record PasskeyChallenge(string ChallengeId, string OptionsJson);

/// <summary>The browser's response to a <see cref="PasskeyChallenge"/>.</summary>
public sealed record PasskeyResponse
{
    [Required, StringLength(64)]
    public required string ChallengeId { get; init; }

    /// <summary>The WebAuthn <c>PublicKeyCredential</c>, as JSON text.</summary>
    [Required, StringLength(24 * 1024)]
    public required string Credential { get; init; }
}

public sealed record AddPasskeyRequest
{
    [
        Required,
        Pattern(
            @"[^\p{Cc}\p{Cf}]{1,64}",
            ErrorMessage = "The name must be 1 to 64 characters, without control characters."
        )
    ]
    public required string Name { get; init; }

    [Required]
    public required PasskeyResponse Passkey { get; init; }
}

/// <summary>A new TOTP secret. It takes effect when a code confirms it.</summary>
/// <param name="ChallengeId">Identifies the setup in the confirmation.</param>
/// <param name="Secret">The Base32 secret, for manual entry.</param>
/// <param name="QrText">The <c>otpauth:</c> URI to show as a QR code.</param>
public sealed record TotpSetupResponse(string ChallengeId, string Secret, string QrText)
{
    // Records print their members by default, and the secret must never be logged.
    public override string ToString() => nameof(TotpSetupResponse);
}

public sealed record AddTotpRequest
{
    [Required, StringLength(64)]
    public required string ChallengeId { get; init; }

    [Required, StringLength(16)]
    public required string Code { get; init; }

    public override string ToString() => nameof(AddTotpRequest);
}

/// <summary>New recovery codes, which are shown only once. Empty if the existing codes stay valid.</summary>
public sealed record RecoveryCodesResponse(IReadOnlyList<string> RecoveryCodes);

/// <summary>The second-factor rules.</summary>
/// <param name="RequiredRoles">The roles that must have a second factor.</param>
/// <param name="OperatorPasskeyApproval">Whether operators can approve ORANGE calls with a passkey.</param>
/// <param name="EnrolledUsers">The accounts that have a second factor.</param>
public sealed record SecondFactorPolicyView(
    IReadOnlyList<AccountRole> RequiredRoles,
    bool OperatorPasskeyApproval,
    IReadOnlyList<string> EnrolledUsers
);

public sealed record SecondFactorPolicyRequest
{
    [Required]
    public required IReadOnlyList<AccountRole> RequiredRoles { get; init; }
    public required bool OperatorPasskeyApproval { get; init; }

    [Required, StringLength(LoginRequest.MaxPasswordLength, MinimumLength = 1)]
    public required string Password { get; init; }

    public override string ToString() => nameof(SecondFactorPolicyRequest);
}

/// <summary>Requests a passkey challenge for one approval request.</summary>
public sealed record PasskeyApprovalRequest
{
    /// <summary>The digest of the plan that the user reviewed.</summary>
    [Required, StringLength(128)]
    public required string Seen { get; init; }
}
