package io.locker.nis.rpc;

import java.net.ProtocolException;
import java.util.Map;
import java.util.Optional;

/** One version of an ONC RPC program (RFC 5531), with its calls and replies. Callers are not authenticated. */
public record RpcProgram(String name, int number, int version) {
    private static final int RPC_VERSION = 2;
    private static final int CALL = 0;
    private static final int REPLY = 1;
    private static final int AUTH_NONE = 0;
    private static final int MSG_ACCEPTED = 0;
    private static final int MSG_DENIED = 1;
    private static final int RPC_MISMATCH = 0;
    private static final int SUCCESS = 0;
    private static final int PROG_UNAVAIL = 1;
    private static final int PROG_MISMATCH = 2;
    private static final int PROC_UNAVAIL = 3;
    private static final int GARBAGE_ARGS = 4;

    /** The server's implementation of one procedure. */
    public interface Procedure {
        /** Returns the results, or nothing if the caller is to get no reply. */
        Optional<XdrWriter> call(XdrReader arguments) throws ProtocolException;
    }

    /** Makes the message that calls a procedure. */
    XdrWriter call(int xid, int procedure, XdrWriter arguments) {
        return new XdrWriter()
                .ints(xid, CALL, RPC_VERSION, number, version, procedure, AUTH_NONE, 0, AUTH_NONE, 0)
                .append(arguments);
    }

    /** Returns the results in the reply to a call. */
    XdrReader results(int xid, byte[] reply) throws ProtocolException {
        XdrReader in = new XdrReader(reply);
        if (in.readInt() != xid || in.readInt() != REPLY) {
            throw new ProtocolException("The message is not a reply to the call. program=" + name);
        }
        if (in.readInt() != MSG_ACCEPTED) {
            throw new ProtocolException("The server denied the call. program=" + name);
        }
        skipAuthentication(in);
        int status = in.readInt();
        if (status != SUCCESS) {
            throw new ProtocolException(
                    "The server did not execute the call; check that the port belongs to the program. program=" + name
                            + " status=" + status);
        }
        return in;
    }

    /** Runs the procedure that a message calls, and returns the reply if there is one. */
    Optional<XdrWriter> dispatch(byte[] call, Map<Integer, Procedure> procedures) throws ProtocolException {
        XdrReader in = new XdrReader(call);
        XdrWriter reply = new XdrWriter().ints(in.readInt(), REPLY);
        if (in.readInt() != CALL) {
            throw new ProtocolException("The message is not a call.");
        }
        if (in.readInt() != RPC_VERSION) {
            return Optional.of(reply.ints(MSG_DENIED, RPC_MISMATCH, RPC_VERSION, RPC_VERSION));
        }
        reply.ints(MSG_ACCEPTED, AUTH_NONE, 0);
        if (in.readInt() != number) {
            return Optional.of(reply.ints(PROG_UNAVAIL));
        }
        if (in.readInt() != version) {
            return Optional.of(reply.ints(PROG_MISMATCH, version, version));
        }
        Procedure procedure = procedures.get(in.readInt());
        if (procedure == null) {
            return Optional.of(reply.ints(PROC_UNAVAIL));
        }
        skipAuthentication(in); // the credentials
        skipAuthentication(in); // the verifier
        try {
            return procedure.call(in).map(results -> reply.ints(SUCCESS).append(results));
        } catch (ProtocolException e) {
            return Optional.of(reply.ints(GARBAGE_ARGS));
        }
    }

    private static void skipAuthentication(XdrReader in) throws ProtocolException {
        in.readInt();
        in.readString();
    }
}
