namespace Jarvis.Safety;

/// <summary>
/// The host's statement that it verified a passkey for one approval request. It replaces the approval passphrase. Never
/// create one from request data alone.
/// </summary>
/// <param name="User">The owner of the passkey.</param>
/// <param name="ApprovalId">The request for which the challenge was issued.</param>
/// <param name="Seen">The digest of the plan for which the challenge was issued.</param>
public sealed record PasskeyProof(string User, string ApprovalId, string Seen);
